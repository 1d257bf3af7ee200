@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Frame
@import dev.holdfast.console.page.Screen
@param Frame frame
@param Address address
@param Screen screen
@template.layout(frame = frame, content = @`
@template.page.top(screen = screen, address = address)
$unsafe{screen.html("subject")}
$unsafe{screen.html("needs")}
$unsafe{screen.html("capacity")}
<section id="guests" class="panel" aria-labelledby="guests-h">
  <h2 id="guests-h">Guests</h2>
  $unsafe{screen.html("guest-list")}
</section>
@template.page.timeline(screen = screen)
@template.page.events(screen = screen)
`)
