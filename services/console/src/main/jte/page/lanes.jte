@import dev.holdfast.console.history.Timeline
@param Timeline timeline
<div id="timeline-lanes">@template.history.timeline(timeline = timeline)</div>
