@import dev.holdfast.console.act.Button
@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Fact
@import dev.holdfast.console.page.NodeRow
@import java.util.List
@param NodeRow row
@param List<Fact> facts
@param List<String> claims
@param List<Button> buttons
@param Address address
<section id="subject" class="panel stack" data-node="${row.name()}" data-tone="${row.state().tone()}">
  <h1>${address.heading()}</h1>
  <dl class="facts">
    <dt>state</dt><dd class="state">@template.page.state(state = row.state())</dd>
    @template.page.nodeLines(row = row)
    @template.page.facts(facts = facts)
  </dl>
  @template.page.claims(claims = claims)
  @template.page.buttons(buttons = buttons)
</section>
