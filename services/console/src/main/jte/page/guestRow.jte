@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.GuestRow
@param String id
@param GuestRow row
@param Address address
<tr id="${id}" data-guest="${row.name()}" data-on="${row.node()}" data-tone="${row.state().tone()}">
<th scope="row"><a href="${address.linkTo("/guest", row.name())}">${row.name()}</a></th>
<td class="state">@template.page.state(state = row.state())@if(row.backup() != null)
    <p class="hint backup">@template.page.backupLine(line = row.backup())</p>
  @endif</td>
<td class="note">${row.node() == null ? "–" : row.node()}</td>
<td class="wide">
  @for(GuestRow.Copy copy : row.copies())
    <span class="copy"><b>${copy.node()}</b>
    @if(copy.age() == null)
      <span class="dim">age unknown</span>
    @else
      @template.page.age(age = copy.age(), renewed = row.copyTrouble().isEmpty())
    @endif
    </span>
  @else
    <span class="dim">none</span>
  @endfor
  @if(!row.copyTrouble().isEmpty())
    <span class="copy">@template.page.icon(tone = "warn") ${row.copyTrouble()}</span>
  @endif
</td>
<td class="n">
  @template.page.loss(row = row)
  @if(!row.copyTrouble().isEmpty())
    <span class="phone">@template.page.icon(tone = "warn") ${row.copyTrouble()}</span>
  @endif
</td>
<td class="n wide">${row.lastOutage().isEmpty() ? "–" : row.lastOutage()}</td>
</tr>
