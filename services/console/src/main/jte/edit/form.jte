@import dev.holdfast.console.act.Typed
@import dev.holdfast.console.edit.FilledForm
@import dev.holdfast.console.http.Link
@import dev.holdfast.console.page.Frame
@param Frame frame
@param String guest
@param FilledForm form
@param String id
@param String who
@param String why
@param String problem
!{var layout = form.layout();}
@template.layout(frame = frame, content = @`
<link rel="stylesheet" href="/assets/edit.css">
<section class="act edit panel stack">
  <h1>${frame.title()}</h1>
  <p>Only what you change is saved. What is marked <span class="waits">next start</span> waits
    until you stop and start ${guest}. An empty field has its default.</p>
  @if(!problem.isEmpty() || !form.errors().isEmpty())
    <div class="notice bad stack" id="problems" role="alert">
      @if(!problem.isEmpty())
        <p><strong>${problem}</strong></p>
      @endif
      @for(var error : form.errors().entrySet())
        <p>@if(error.getKey().isEmpty())${error.getValue()}@else<a href="#edit-${error.getKey()}">${error.getValue()}</a>@endif</p>
      @endfor
    </div>
  @endif
  <form class="stack" id="task" method="post" action="/task" autocomplete="off">
    <input type="hidden" name="token" value="${frame.visitor().token()}">
    <input type="hidden" name="do" value="edit">
    <input type="hidden" name="keys" value="all">
    <input type="hidden" name="id" value="${id}">
    <input type="hidden" name="guest" value="${guest}">
    <div class="edit-fields">
      @for(var common : layout.common().entrySet())
        @template.edit.setting(form = form, setting = common.getValue(), label = common.getKey())
      @endfor
    </div>
    <div>
      @for(var section : layout.sections().entrySet())
        <details class="edit-section" open="${section.getValue().stream().anyMatch(form::needsAttention)}">
          <summary>${section.getKey()}</summary>
          <div class="edit-fields">
            @for(var setting : section.getValue())
              @template.edit.setting(form = form, setting = setting, label = setting.inputs().getFirst().label())
            @endfor
          </div>
        </details>
      @endfor
    </div>
    <div class="edit-fields">
      <div class="field">
        <label for="task-why">Note (optional)</label>
        <input type="text" id="task-why" name="why" value="${why}" maxlength="${Typed.LONGEST_REASON}">
      </div>
      @if(frame.visitor().name().isEmpty())
        <div class="field">
          <label for="task-who">Your name, for the log</label>
          <input type="text" id="task-who" name="who" value="${who}" maxlength="${Typed.LONGEST_NAME}" required>
        </div>
      @endif
    </div>
    <p class="buttons">
      <button class="primary">Save</button>
      <a class="button" href="${Link.to("/guest", "name", guest)}">Cancel</a>
    </p>
  </form>
</section>
`)
