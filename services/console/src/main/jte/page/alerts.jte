@import dev.holdfast.console.act.Button
@import dev.holdfast.console.page.AlertStatus
@import dev.holdfast.console.page.Situation
@import java.util.List
@param AlertStatus status
@param List<Button> buttons
@param Situation situation
<section id="alerts" class="panel stack" aria-labelledby="alerts-h" data-alerts="${status.word()}"
  hidden="${!situation.isRead()}">
  <div class="head">
    <h2 id="alerts-h">Alerts</h2>
    <p class="state">@template.page.state(state = status.state())</p>
  </div>
  @for(String note : status.notes())
    <p class="hint note">${note}</p>
  @endfor
  @template.page.buttons(buttons = buttons)
</section>
