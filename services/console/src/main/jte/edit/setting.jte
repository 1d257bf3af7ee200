@import dev.holdfast.console.edit.FilledForm
@import dev.holdfast.console.edit.Setting
@param FilledForm form
@param Setting setting
@param String label
<input type="hidden" name="${setting.seenName()}" value="${setting.seen()}">
@if(!setting.isList())
  @template.edit.input(form = form, input = setting.inputs().getFirst(), label = label)
@else
  <div class="edit-list" id="edit-${setting.key()}">
    @if(form.errors().containsKey(setting.key()))
      <p class="act-error">${form.errors().get(setting.key())}</p>
    @endif
    @for(int number = 0; number < setting.entries().size(); number++)
      !{var entry = setting.entries().get(number);}
      !{boolean isNew = number == setting.entries().size() - 1;}
      <details class="edit-entry" open="${form.needsAttention(setting)}">
        <summary>${isNew ? "Add one" : entry.stream().map(input -> input.text()).filter(text -> !text.isEmpty())
          .limit(4).collect(java.util.stream.Collectors.joining(", "))}</summary>
        <div class="edit-fields">
          @for(var input : entry)
            @template.edit.input(form = form, input = input, label = input.label())
          @endfor
        </div>
        @if(!isNew)
          <label class="edit-remove">
            <input type="checkbox" name="${setting.removalName(number)}" checked="${form.removes(setting, number)}">
            Remove it at the next start. No file is deleted. Later ones may get other names inside the machine.
          </label>
        @endif
      </details>
    @endfor
  </div>
@endif
