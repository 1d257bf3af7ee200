@import dev.holdfast.console.act.Button
@import dev.holdfast.console.page.Fact
@import java.util.List
@param List<Fact> facts
@param List<Button> views
@param List<Button> tasks
<section id="manage" class="panel stack" aria-labelledby="manage-h" hidden="${facts.isEmpty() && tasks.isEmpty()}">
  <h2 id="manage-h">Manage</h2>
  @template.page.buttons(buttons = views)
  @if(!facts.isEmpty())
    <dl class="facts">@template.page.facts(facts = facts)</dl>
  @endif
  @template.page.buttons(buttons = tasks)
</section>
