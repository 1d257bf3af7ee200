@import dev.holdfast.console.history.Moment
@import dev.holdfast.console.history.Range
@import dev.holdfast.console.history.Timeline
@import dev.holdfast.console.page.Times
@import java.time.Instant
@param Timeline timeline
@param Moment moment = null
!{var scope = timeline.scope();}
!{Instant earlier = moment == null ? timeline.newest() : moment.earlier();}
!{Instant later = moment == null ? null : moment.later();}
!{String shown = moment == null ? "now" : Times.full(moment.at());}
<form class="travel" method="get" action="${scope.path()}#moment">
@if(timeline.from() != null)
!{long first = timeline.from().getEpochSecond() + 1;}
!{long last = timeline.to().getEpochSecond();}
!{long value = moment == null ? last : moment.at().getEpochSecond();}
@if(scope.name() != null)
<input type="hidden" name="name" value="${scope.name()}">
@endif
@if(scope.range().parameter() != null)
<input type="hidden" name="range" value="${scope.range().parameter()}">
@endif
<label for="moment">Show the page as of</label>
<input id="moment" name="at" type="range" min="${Math.min(first, value)}" max="${Math.max(last, value)}" value="${value}"
       autocomplete="off" aria-valuetext="${shown}" data-offset="${timeline.axis().offset()}"
       data-ends-now="${String.valueOf(scope.range() != Range.OUTAGE)}">
<output for="moment">${shown}</output>
@endif
<span class="steps">
@if(timeline.from() != null)
<noscript><button>Show</button></noscript>
@endif
@if(earlier != null)
<a id="earlier" href="${scope.linkAt(earlier)}#earlier">Earlier decision</a>
@else
<a id="earlier" role="link" aria-disabled="true">Earlier decision</a>
@endif
@if(later != null)
<a id="later" href="${scope.linkAt(later)}#later">Later decision</a>
@else
<a id="later" role="link" aria-disabled="true">Later decision</a>
@endif
@if(moment != null)
<a href="${scope.linkAt(null)}">Now</a>
@endif
</span>
<span class="travel-wait" role="status"></span>
</form>
