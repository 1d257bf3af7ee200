@import dev.holdfast.console.page.NodeRow
@param NodeRow row
<dt>heartbeat</dt>
<dd>
  @if(row.heartbeat() == null)
    none lately
  @else
    @template.page.age(age = row.heartbeat(), renewed = row.live()) ago
  @endif
</dd>
<dt>guests</dt><dd>${row.guests() == 0 ? "none" : String.valueOf(row.guests())}</dd>
@if(row.version() != null)
<dt>version</dt><dd>${row.version()}</dd>
@endif
@if(row.pool() != null)
<dt>${row.pool().noun()} used</dt>
<dd><svg class="meter" aria-hidden="true"><rect class="rail" width="100%" height="100%" rx="3"/>
  <rect class="fill" width="${row.pool().usedPercent()}%" height="100%" rx="3"/></svg>
  ${row.pool().usedPercent()} %</dd>
@endif
@if(!row.notes().isEmpty())
<dt>note</dt><dd>${row.notes()}</dd>
@endif
