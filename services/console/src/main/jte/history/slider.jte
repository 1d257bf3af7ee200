@param dev.holdfast.console.history.Timeline timeline
@param dev.holdfast.console.history.Moment moment = null
<form class="travel"></form>
