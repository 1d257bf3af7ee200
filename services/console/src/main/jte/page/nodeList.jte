@import dev.holdfast.console.page.Part
@import dev.holdfast.console.page.Situation
@import java.util.List
@param List<Part> rows
@param Situation situation
<div id="node-list">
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
