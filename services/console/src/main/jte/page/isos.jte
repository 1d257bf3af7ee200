@import dev.holdfast.console.manage.Task
@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Frame
@import dev.holdfast.console.page.Screen
@import dev.holdfast.core.plan.IsoImage
@import dev.holdfast.messaging.security.Role
@import dev.holdfast.view.output.Size
@param Frame frame
@param Address address
@param Screen screen
@param String who
@template.layout(frame = frame, content = @`
@template.page.top(screen = screen, address = address)
<div class="columns">
  <section class="stack">
    <h1>${address.heading()}</h1>
    $unsafe{screen.html("iso-list")}
    @if(address.at() == null)
      @template.page.buttons(buttons = Task.buttons(null, frame.visitor()).stream().limit(1).toList())
    @endif
  </section>
  @if(address.at() == null && frame.visitor().role() == Role.ADMINISTRATE)
    <section class="act stack" aria-labelledby="upload-h">
      <h2 id="upload-h">Upload</h2>
      <form class="stack" id="upload" data-token="${frame.visitor().token()}">
        <div class="field">
          <label for="upload-file">ISO image, at most ${Size.of(IsoImage.MOST_BYTES)}</label>
          <input type="file" id="upload-file" accept=".iso" required>
        </div>
        @if(frame.visitor().name().isEmpty())
          <div class="field">
            <label for="upload-who">Your name, for the log</label>
            <input type="text" id="upload-who" name="who" value="${who}" required>
          </div>
        @endif
        <p class="acts buttons">
          <button class="primary" id="upload-start" disabled>Upload</button>
          <button type="button" id="upload-cancel" hidden>Cancel</button>
        </p>
      </form>
      <progress id="upload-progress" aria-labelledby="upload-h" hidden></progress>
      <p id="upload-sent" class="hint" hidden></p>
      <div id="upload-result" class="notice stack" role="status" hidden></div>
      <noscript><p class="notice warn">An upload needs JavaScript.</p></noscript>
      <script type="module" src="/assets/isos.js"></script>
    </section>
  @endif
</div>
`)
