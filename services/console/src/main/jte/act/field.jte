@import dev.holdfast.console.act.QuestionPage
@param QuestionPage page
@param String name
@param String label
@param String value
@param int longest
@param boolean required = true
@param boolean exact = false
!{String error = page.errors().get(name);}
<div class="field">
  <label for="act-${name}">${label}</label>
  @if(error != null)
    <p class="act-error" id="act-${name}-error">${error}</p>
  @endif
  <input type="text" id="act-${name}" name="${name}" value="${value}" maxlength="${longest}" required="${required}"
    autofocus="${page.hasFocus(name)}" autocomplete="${exact ? "off" : null}" autocapitalize="${exact ? "none" : null}"
    aria-invalid="${error == null ? null : "true"}"
    aria-describedby="${error == null ? null : "act-" + name + "-error"}">
</div>
