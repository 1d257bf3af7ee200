@import dev.holdfast.console.page.Part
@import dev.holdfast.console.page.Situation
@import dev.holdfast.view.output.Wording
@import dev.holdfast.view.read.Notice
@import java.util.List
@param List<Part> rows
@param Situation situation
<div id="node-list">
  @for(Notice notice : situation.nodeNotices())
    <p class="notice" data-notice="${notice.name()}">Note: ${notice.says()}. To do: ${Wording.here(notice.advice())}.</p>
  @endfor
  @if(rows.isEmpty())
    <p class="empty">${situation.empty("No node has joined yet. Each will be listed here with its last heartbeat.")}</p>
  @else
    <ul class="nodes">
      @for(Part row : rows)
        $unsafe{row.html()}
      @endfor
    </ul>
  @endif
</div>
