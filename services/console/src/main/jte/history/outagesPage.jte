@param dev.holdfast.console.page.Frame frame
@param dev.holdfast.console.history.OutageList outages
@param String older
@template.layout(frame = frame, content = @`
<section class="panel history-page">
<h1>Outages${outages.guest() == null ? "" : " of " + outages.guest()}</h1>
@template.history.outageRows(outages = outages)
@if(!older.isEmpty())
<p class="more"><a href="${older}">Older outages</a></p>
@endif
</section>
`)
