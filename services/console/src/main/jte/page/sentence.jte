@import dev.holdfast.console.page.Sentence
@param Sentence sentence
@param boolean hasWhy = false
<b>${sentence.subject()}</b>${sentence.what()}@if(hasWhy) <span class="why">why?</span>@endif
@for(String reason : sentence.reasons())
<span class="reason">${reason}</span>
@endfor
