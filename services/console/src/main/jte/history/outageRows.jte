@import dev.holdfast.console.history.OutageList
@import dev.holdfast.console.page.Times
@import dev.holdfast.console.http.Link
@param OutageList outages
@if(!outages.rows().isEmpty())
<ul class="outages">
@for(var row : outages.rows())
<li>
<p><a class="outage-of" href="${Link.to("/guest", "name", row.guest())}">${row.guest()}</a> <b>${row.length()}</b>, ${row.loss()}</p>
<p class="dim"><time datetime="${row.ended().toString()}">${Times.full(row.ended())}</time>, ${row.way()}.</p>
<p class="dim"><a href="${Link.to("/receipt", "event", row.number())}">Receipt ${row.number()}</a> ·
<a href="${Link.to("/receipt", "event", row.number(), "download", 1)}">Download<span class="vh"> receipt ${row.number()}</span></a></p>
</li>
@endfor
</ul>
@elseif(outages.note().isEmpty())
<p class="left-out">The journal holds no finished outage. An outage is listed here when its guest answers again.</p>
@endif
