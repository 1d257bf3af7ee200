@import dev.holdfast.console.page.State
@param State state
@template.page.icon(tone = state.tone())
@if(state.now().equals(state.was()))
${state.now()}
@else
<span class="now">${state.now()}</span><span class="was">${state.was()}</span>
@endif
