@import dev.holdfast.console.page.Screen
@import dev.holdfast.console.page.Times
@param Screen screen
<section id="events" class="panel" aria-labelledby="events-h">
  <h2 id="events-h">Events <span class="sub">newest first, times in ${Times.zone(screen.at())}</span></h2>
  $unsafe{screen.html("event-list")}
</section>
