@import dev.holdfast.console.manage.Task
@import dev.holdfast.console.manage.TaskSubject
@import dev.holdfast.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param Task task
@param List<Task.Field> fields
@param Map<String, String> values
@param List<String> notes
@param TaskSubject subject
@param String problem
@template.layout(frame = frame, content = @`
<section class="act panel narrow stack">
  <h1>${frame.title()}</h1>
  <p class="${task.hurts() ? "notice warn" : null}">${task.effect()}</p>
  @if(!notes.isEmpty())
    <ul class="act-facts" id="notes">
      @for(String note : notes)
        <li>${note}</li>
      @endfor
    </ul>
  @endif
  @if(task == Task.CREATE || task == Task.DISC)
    <p><a href="/isos">Upload an ISO image</a> first, if the nodes lack yours.</p>
  @endif
  @if(!problem.isEmpty())
    <p class="act-error" role="alert">${problem}</p>
  @endif
  <form class="stack" id="task" method="post" action="/task">
    <input type="hidden" name="token" value="${frame.visitor().token()}">
    <input type="hidden" name="do" value="${task.word()}">
    <input type="hidden" name="id" value="${values.get("id")}">
    @if(task.about() == Task.About.GUEST)
      <input type="hidden" name="guest" value="${values.get("guest")}">
    @elseif(task.about() == Task.About.ISO)
      <input type="hidden" name="image" value="${values.get("image")}">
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
                checked="${choice.equals(values.getOrDefault(field.name(), field.first()))}">
              ${field.captions().getOrDefault(choice, choice)}
            </label>
          @endfor
        </fieldset>
      @endif
    @endfor
    <p class="buttons">
      <button class="${task.hurts() ? "danger" : "primary"}">${task.makesGuest() ? "Go on" : task.label()}</button>
      <a class="button" href="${subject.link()}">Cancel</a>
    </p>
  </form>
</section>
`)
