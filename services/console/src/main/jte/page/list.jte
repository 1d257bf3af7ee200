@import dev.holdfast.console.manage.Task
@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Frame
@import dev.holdfast.console.page.Screen
@import dev.holdfast.console.page.Times
@param Frame frame
@param Address address
@param Screen screen
@template.layout(frame = frame, content = @`
@template.page.top(screen = screen, address = address)
<section class="panel stack">
  <div class="head">
    <h1>${address.heading()}</h1>
    @template.page.search(address = address, path = address.path())
  </div>
  @if(address.path().equals("/events"))
    <p class="dim">Newest first, times in ${Times.zone(screen.at())}.</p>
    $unsafe{screen.html("event-list")}
  @else
    <nav class="ranges" aria-label="Which guests">
      @for(Address.Show show : Address.Show.values())
        <a href="${address.linkToList(address.path(), address.search(), show)}"
          aria-current="${show == address.show() ? "true" : null}">${show.label()}</a>
      @endfor
    </nav>
    $unsafe{screen.html(address.path().equals("/guests") ? "guest-list" : "copy-list")}
  @endif
  @if(address.path().equals("/guests") && address.at() == null)
    @template.page.buttons(buttons = Task.buttons(null, frame.visitor()))
    <p class="more"><a href="/isos">ISO images</a></p>
  @endif
</section>
`)
