@param dev.holdfast.console.history.Timeline timeline
<div class="head"><h2 id="timeline-h">Timeline</h2></div>
<p class="dim">${timeline.note()}</p>
