@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.EventRow
@import dev.holdfast.console.page.Paging
@import dev.holdfast.console.page.Situation
@import dev.holdfast.console.page.Times
@import dev.holdfast.view.output.Wording
@import java.util.List
@param List<EventRow> rows
@param Paging paging
@param Situation situation
@param Address address
<div id="event-list">
  @if(rows.isEmpty())
    <p class="empty">${situation.empty("No recent events. Decisions and commands would be listed here.")}</p>
  @endif
  <ol class="events" id="event-rows">
    @for(EventRow row : rows)
      <li id="${row.id()}">
        <time datetime="${row.at().toString()}">${Times.time(row.at())}
          ${Times.otherDay(row.at(), situation.at())}</time>
        @if(row.decision() == null)
          <p class="note">@template.page.sentence(sentence = row.sentence())</p>
        @else
          <details>
            <summary class="note">@template.page.sentence(sentence = row.sentence(), hasWhy = true)</summary>
            @template.history.why(decision = row.decision())
          </details>
        @endif
      </li>
    @endfor
  </ol>
  @if(address.isList())
    @template.page.pager(paging = paging, address = address, what = "events")
    <p class="more dim">Older events: <code>${Wording.here("./holdfast events")}</code></p>
  @elseif(!rows.isEmpty())
    <p class="more"><a id="all-events"
      href="${address.linkToList("/events", address.name(), Address.Show.ALL)}">More events</a></p>
  @endif
</div>
