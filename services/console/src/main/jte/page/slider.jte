@import dev.holdfast.console.history.Moment
@import dev.holdfast.console.history.Timeline
@param Timeline timeline
@param Moment moment
<div id="timeline-slider">@template.history.slider(timeline = timeline, moment = moment)</div>
