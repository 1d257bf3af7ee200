@import dev.holdfast.console.page.Frame
@param Frame frame
@param String guest
@param String content
@template.manage.view(frame = frame, guest = guest, body = @`
<p class="hint">The end of its output on the node that ran it last. Load the page again for newer lines.</p>
<pre id="log">${content.isEmpty() ? "It has written nothing there." : content}</pre>
`)
