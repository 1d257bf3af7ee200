@import dev.holdfast.console.sites.SiteRow
@import dev.holdfast.console.sites.Summary
@import dev.holdfast.view.output.Span
@param SiteRow row
!{Summary.Facts facts = row.facts();}
<tr id="site-${row.number()}" data-site="${row.label()}" data-cluster-id="${row.clusterId()}"
    data-state="${row.state().word()}">
  <th scope="row">
    @if(row.console() == null)${row.label()}@else<a href="${row.console()}">${row.label()}</a>@endif
    @if(!row.clusterId().isEmpty())
      <p class="cluster">${row.name()} <span title="Cluster id ${row.clusterId()}">${row.clusterId().substring(0, 8)}</span></p>
    @endif
  </th>
  <td class="says">
    <p data-field="sentence">
      @template.page.icon(tone = row.state().icon())
      @if(row.isCurrent())<span class="was">Last known: </span>@endif${row.status()}
    </p>
    @if(!row.reason().isEmpty())
      <p class="hint" data-field="reason">${row.reason()}</p>
    @endif
    @if(facts != null && !row.isCurrent())
      <p class="hint last" data-field="last">Old, last known:<br>${facts.sentence()}</p>
    @elseif(facts != null && !facts.advice().isEmpty())
      <p class="hint" data-field="advice">To do: ${facts.advice()}</p>
    @endif
  </td>
  <td data-field="nodes" data-label="Nodes">
    @if(facts == null)-@else
      ${facts.liveNodes()} of ${facts.nodes()}
      @if(row.isCurrent())<span class="was">were </span>@else<span>were </span>@endif<span>live</span>
    @endif
  </td>
  <td data-field="guests" data-label="Guests">
    @if(facts == null)-@elseif(facts.guests() == 0)none@else
      ${facts.answering()} of ${facts.guests()}
      @if(row.isCurrent())<span class="now">answer</span><span class="was">answered</span>@else<span>answered</span>@endif
    @endif
  </td>
  <td data-field="copy" data-label="Oldest copy">
    @if(facts == null || facts.oldestCopy() == null)-@else
      @if(row.isCurrent())<span class="was">was </span>@else<span>was </span>@endif${Span.of(facts.oldestCopy())}
    @endif
  </td>
  <td data-field="age" data-label="Age of the data">
    @if(row.age() == null)-@else
      <span class="age" data-age="${row.age().toMillis()}">${Span.of(row.age())}</span>
    @endif
  </td>
  <td data-field="time" data-label="Local time"><span class="now">${row.localTime()}</span></td>
</tr>
