@param dev.holdfast.console.history.OutageList outages
<h2 id="outages-h">Outages</h2>
<p class="dim">${outages.note()}</p>
