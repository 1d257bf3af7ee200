@import dev.holdfast.console.page.Screen
@param Screen screen
<section id="timeline" class="panel" aria-labelledby="timeline-h">
  $unsafe{screen.html("timeline-lanes")}
  $unsafe{screen.html("timeline-slider")}
</section>
