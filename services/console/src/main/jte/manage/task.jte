@import dev.holdfast.console.http.Link
@import dev.holdfast.console.manage.Task
@import dev.holdfast.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param Task task
@param List<Task.Field> fields
@param Map<String, String> values
@param String problem
@template.layout(frame = frame, content = @`
<section class="act panel narrow stack">
  <h1>${frame.title()}</h1>
  <p class="${task.hurts() ? "notice warn" : null}">${task.effect()}</p>
  @if(!problem.isEmpty())
    <p class="act-error" role="alert">${problem}</p>
  @endif
  <form class="stack" id="task" method="post" action="/task">
    <input type="hidden" name="token" value="${frame.visitor().token()}">
    <input type="hidden" name="do" value="${task.word()}">
    <input type="hidden" name="id" value="${values.get("id")}">
    @if(!task.makesGuest())
      <input type="hidden" name="guest" value="${values.get("guest")}">
    @endif
    @for(Task.Field field : fields)
      @if(field.choices().isEmpty())
        <div class="field">
          <label for="task-${field.name()}">${field.label()}</label>
          <input type="text" id="task-${field.name()}" name="${field.name()}" autocapitalize="none"
            value="${values.getOrDefault(field.name(), field.preset())}" required="${field.required()}">
        </div>
      @else
        <fieldset>
          <legend>${field.label()}</legend>
          @for(String choice : field.choices())
            <label>
              <input type="radio" name="${field.name()}" value="${choice}"
                checked="${choice.equals(values.getOrDefault(field.name(), field.choices().getFirst()))}">
              ${choice}
            </label>
          @endfor
        </fieldset>
      @endif
    @endfor
    <p class="buttons">
      <button class="${task.hurts() ? "danger" : "primary"}">${task.makesGuest() ? "Go on" : task.label()}</button>
      <a class="button" href="${task.makesGuest() ? "/guests" : Link.to("/guest", "name", values.get("guest"))}">Cancel</a>
    </p>
  </form>
</section>
`)
