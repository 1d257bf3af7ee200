@import dev.holdfast.console.edit.FilledForm
@import dev.holdfast.console.edit.Input
@param FilledForm form
@param Input input
@param String label
!{String id = "edit-" + input.name();}
!{String error = form.errors().get(input.name());}
!{String invalid = error == null ? null : "true";}
!{String[] help = input.help().split("\u0060");}
<div class="field">
  <label for="${id}">${label}@if(input.waitsForRestart()) <span class="waits">next start</span>@endif</label>
  @if(!input.choices().isEmpty())
    <select id="${id}" name="${input.name()}" aria-invalid="${invalid}" aria-describedby="${id}-help">
      @if(input.mayBeLeftOut())
        <option value>default</option>
      @endif
      @for(String choice : input.choices())
        <option value="${choice}" selected="${choice.equals(form.text(input))}">${choice}</option>
      @endfor
    </select>
  @elseif(input.hasLines())
    <textarea id="${id}" name="${input.name()}" rows="${Math.clamp(form.text(input).lines().count() + 1, 2, 12)}"
      autocapitalize="none" spellcheck="false" aria-invalid="${invalid}"
      aria-describedby="${id}-help">${form.text(input)}</textarea>
  @else
    <input type="text" id="${id}" name="${input.name()}" value="${form.text(input)}" placeholder="${input.otherwise()}"
      autocapitalize="none" spellcheck="false" aria-invalid="${invalid}" aria-describedby="${id}-help">
  @endif
  <div id="${id}-help">
    @if(error != null)
      <p class="act-error">${error}</p>
    @endif
    <p class="hint"><code>${input.name()}</code> @for(int at = 0; at < help.length; at++)@if(at % 2 == 0)${help[at]}@else<b>${help[at]}</b>@endif@endfor</p>
  </div>
</div>
