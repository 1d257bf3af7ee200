@import dev.holdfast.console.act.Button
@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Fact
@import dev.holdfast.console.page.GuestRow
@import java.util.List
@param GuestRow row
@param List<Fact> facts
@param List<String> claims
@param List<Button> buttons
@param Address address
<section id="subject" class="panel stack" data-guest="${row.name()}" data-on="${row.node()}"
  data-tone="${row.state().tone()}">
  <h1>${address.heading()}</h1>
  <dl class="facts">
    <dt>state</dt><dd class="state">@template.page.state(state = row.state())</dd>
    <dt>node</dt>
    <dd>@if(row.node() == null)none@else<a class="target"
      href="${address.linkTo("/node", row.node())}">${row.node()}</a>@endif</dd>
    <dt>could lose</dt><dd>@template.page.loss(row = row)</dd>
    @template.page.facts(facts = facts)
  </dl>
  @template.page.claims(claims = claims)
  @template.page.buttons(buttons = buttons)
</section>
