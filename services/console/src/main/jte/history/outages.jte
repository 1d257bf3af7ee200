@import dev.holdfast.console.history.OutageList
@import dev.holdfast.console.http.Link
@param OutageList outages
<div class="outage-list">
<h2 id="outages-h">Outages</h2>
@if(!outages.note().isEmpty())
<p class="history-note">${outages.note()}</p>
@endif
@if(outages.isReading())
<span hidden hx-get="${Link.to("/outages", "guest", outages.guest(), "part", 1)}" hx-trigger="load delay:2s"
      hx-target="closest .outage-list" hx-swap="outerHTML"></span>
@endif
@template.history.outageRows(outages = outages)
@if(!outages.rows().isEmpty())
<p class="more"><a href="${Link.to("/outages", "guest", outages.guest())}">All outages</a></p>
@endif
</div>
