@import dev.holdfast.console.page.GuestRow
@param GuestRow row
@if(row.mirror() != null)
none: mirror on ${row.mirror()}
@elseif(row.loss() != null)
@template.page.age(age = row.loss(), renewed = row.copyTrouble().isEmpty())
@elseif(row.runs())
no new copy
@else
<span class="dim">–</span>
@endif
