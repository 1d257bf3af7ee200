@param String tone
<%-- Each tone has a shape of its own, for people who cannot tell the colours apart. --%>
<svg class="i ${tone}" viewBox="0 0 16 16" aria-hidden="true">@if(tone.equals("ok"))
<circle cx="8" cy="8" r="7"/><path class="cut" d="M4.6 8.3l2.4 2.4 4.5-5"/><path class="line" d="M8 4.5V8l2.4 1.8"/>
@elseif(tone.equals("warn"))
<path d="M8 .8l7.8 14H.2z"/><path class="cut" d="M8 6v3.6M8 12.4v.1"/>
@elseif(tone.equals("bad"))
<rect x="1" y="1" width="14" height="14" rx="2"/><path class="cut" d="M5 5l6 6M11 5l-6 6"/>
@elseif(tone.equals("off"))
<circle class="ring" cx="8" cy="8" r="6"/><path class="line" d="M5.5 8h5"/>
@else
<circle class="ring" cx="8" cy="8" r="6"/><path class="line" d="M8 4.5V8l2.4 1.8"/>
@endif</svg>
