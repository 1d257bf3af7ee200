@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.CopyRow
@import dev.holdfast.core.guest.DurationText
@param CopyRow row
@param Address address
<tr id="${row.id()}" data-copy="${row.guest()}" data-on="${row.target()}" data-tone="${row.state().tone()}">
<th scope="row"><a href="${address.linkTo("/guest", row.guest())}">${row.guest()}</a></th>
<td class="wide">${row.owner() == null ? "–" : row.owner()}</td>
<td class="note">${row.target()}</td>
<td>
  @if(row.mirror() == null)
    @template.page.state(state = row.state())
  @else
    <p class="mirror">@template.page.state(state = row.mirror())</p>
    <p class="hint">snapshots: @template.page.state(state = row.state())</p>
  @endif
  @if(!row.note().isEmpty())
    <p class="hint note">${row.note()}</p>
  @endif
</td>
<td class="n">
  @if(row.age() == null)
    –
  @else
    @template.page.age(age = row.age(), renewed = row.state().tone().equals("ok"))
    @if(row.mirror() != null)
      <p class="hint">its snapshot</p>
    @endif
  @endif
</td>
<td class="n wide">${DurationText.of(row.interval())}</td>
</tr>
