@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Frame
@import dev.holdfast.console.page.Screen
@import dev.holdfast.view.output.Wording
@import dev.holdfast.view.read.Notice
@import java.util.List
@param Frame frame
@param Address address
@param Screen screen
@param List<Notice> notices
@template.layout(frame = frame, content = @`
@template.page.top(screen = screen, address = address)
$unsafe{screen.html("needs")}
@for(Notice notice : notices)
<p class="notice warn" data-notice="${notice.name()}">Note: ${notice.says()}. To do: <code>${Wording.here(notice.advice())}</code></p>
@endfor
<div class="columns overview">
  <section id="guests" aria-labelledby="guests-h">
    <div class="head"><h2 id="guests-h">Guests</h2>@template.page.search(address = address, path = "/guests")</div>
    $unsafe{screen.html("guest-list")}
  </section>
  <div class="stack">
    <section id="nodes" class="panel" aria-labelledby="nodes-h">
      <h2 id="nodes-h">Nodes</h2>
      $unsafe{screen.html("node-list")}
    </section>
    $unsafe{screen.html("work")}
    $unsafe{screen.html("alerts")}
  </div>
  <div class="stack">
    $unsafe{screen.html("targets")}
    @template.page.timeline(screen = screen)
    @template.page.events(screen = screen)
    $unsafe{screen.html("outages")}
  </div>
</div>
`)
