@import dev.holdfast.console.act.Button
@import dev.holdfast.console.page.Fact
@import java.util.List
@param List<Fact> facts
@param List<Button> buttons
<section id="work" class="panel stack" aria-labelledby="work-h" hidden="${facts.isEmpty()}">
  <h2 id="work-h">Planned work <span class="sub was">when last known</span></h2>
  <dl class="facts">@template.page.facts(facts = facts)</dl>
  @template.page.buttons(buttons = buttons)
</section>
