@import dev.holdfast.view.backup.TargetRoom
@import java.util.List
@param String summary
@param List<TargetRoom> rooms
@if(rooms.isEmpty())
  <section id="targets" hidden></section>
@else
  <section id="targets" class="panel stack" aria-labelledby="targets-h">
    <h2 id="targets-h">Backups <span class="sub was">when last known</span></h2>
    <p class="note">${summary}</p>
    @for(TargetRoom room : rooms)
      @template.page.room(room = room)
    @endfor
    <p class="more"><a href="/proofs">Every proof of this year</a></p>
  </section>
@endif
