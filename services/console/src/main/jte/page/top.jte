@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Screen
@import dev.holdfast.console.page.Times
@param Screen screen
@param Address address
@if(address.at() == null)
<noscript><p class="notice warn">This page is of ${Times.whole(screen.at())}. Without JavaScript it gets no updates:
  load it again to see how things stand now.</p></noscript>
<p class="stamp dim" id="stamp">As of ${Times.whole(screen.at())}</p>
@endif
$unsafe{screen.html("verdict")}
