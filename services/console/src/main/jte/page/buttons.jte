@import dev.holdfast.console.act.Button
@import java.util.List
@param List<Button> buttons
@param String about = ""
@if(!buttons.isEmpty())
<p class="acts">
  @for(Button button : buttons)
    <a class="button${button.hurts() ? " danger" : ""}" href="${button.link()}">${button.label()}<span
      class="vh"> ${about}</span></a>
  @endfor
</p>
@endif
