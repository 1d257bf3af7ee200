@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Frame
@import dev.holdfast.console.page.Screen
@param Frame frame
@param Address address
@param Screen screen
@template.layout(frame = frame, content = @`
@template.page.top(screen = screen, address = address)
<div class="columns">
  <div class="stack">
    $unsafe{screen.html("subject")}
    $unsafe{screen.html("needs")}
    $unsafe{screen.html("manage")}
    <section id="copies" class="panel" aria-labelledby="copies-h">
      <h2 id="copies-h">Copies</h2>
      $unsafe{screen.html("copy-list")}
    </section>
      $unsafe{screen.html("backups")}
  </div>
  $unsafe{screen.html("specification")}
</div>
@template.page.timeline(screen = screen)
<div class="columns">
  @template.page.events(screen = screen)
  $unsafe{screen.html("outages")}
</div>
`)
