@import dev.holdfast.console.history.Bars
@import dev.holdfast.console.history.Range
@import dev.holdfast.console.history.Timeline
@import dev.holdfast.console.page.Times
@import dev.holdfast.console.http.Link
@param Timeline timeline
!{var scope = timeline.scope();}
<div class="timeline">
<div class="head">
<h2 id="timeline-h">Timeline
@if(timeline.from() != null)
<span class="sub">${Times.full(timeline.from())} to ${Times.time(timeline.to())}</span>
@endif
</h2>
<p class="ranges">
@for(Range range : Range.values())
<a id="range-${range.name()}" href="${scope.linkTo(range)}#timeline" aria-current="${range == scope.range() ? "true" : null}">${range.label()}</a>
@endfor
</p>
</div>
@if(!timeline.note().isEmpty())
<p class="history-note">${timeline.note()}</p>
@endif
@if(timeline.isReading() && scope.at() != null)
<span hidden hx-trigger="load delay:1s" hx-target="closest .timeline" hx-swap="outerHTML"
      hx-get="${Link.to("/timeline", "guest", scope.guest(), "node", scope.node(), "range", scope.range().parameter(), "at", scope.at())}"></span>
@endif
@if(!timeline.lanes().isEmpty())
<div class="lanes${timeline.note().isEmpty() ? "" : " lanes-old"}">
<div class="lane axis"><div></div><svg aria-hidden="true">
@for(var tick : timeline.axis().ticks())
<svg x="${Bars.x(timeline, tick.at())}"><path d="M0.5 2V16"></path><text x="4" y="12">${tick.label()}</text></svg>
@endfor
</svg></div>
@for(var lane : timeline.lanes())
<div class="lane">
<div class="who"><a href="${Link.to(lane.guest() ? "/guest" : "/node", "name", lane.name(), "range", scope.range().parameter(), "at", scope.at())}">${lane.name()}</a> <span>${lane.guest() ? "guest" : "node"}</span></div>
<svg role="img" aria-label="${Bars.inWords(lane)}">
@for(var bar : Bars.of(timeline, lane))
<svg class="${bar.look()}" x="${bar.x()}" width="${bar.width()}"><title>${bar.title()}</title>@template.history.bar(look = bar.look())<text x="7" y="17.5">${bar.says()}</text></svg>
@endfor
@if(scope.at() != null && !scope.at().isBefore(timeline.from()) && !scope.at().isAfter(timeline.to()))
<rect class="cursor" x="${Bars.x(timeline, scope.at())}" width="3" height="26"></rect>
@endif
</svg>
</div>
@endfor
<ul class="legend" aria-label="Legend">
<li><svg class="is-well" aria-hidden="true">@template.history.bar(look = "is-well")</svg>live, or answering</li>
<li><svg class="is-uncertain" aria-hidden="true">@template.history.bar(look = "is-uncertain")</svg>suspect, or on its way</li>
<li><svg class="is-down" aria-hidden="true">@template.history.bar(look = "is-down")</svg>fenced, or down</li>
<li><svg class="is-off" aria-hidden="true">@template.history.bar(look = "is-off")</svg>stopped</li>
</ul>
</div>
@endif
@if(!timeline.leftOut().isEmpty())
<p class="left-out">${timeline.leftOut()}</p>
@endif
</div>
