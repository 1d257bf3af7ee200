@import dev.holdfast.console.manage.ViewKind
@import dev.holdfast.console.page.Frame
@param Frame frame
@param String guest
@param ViewKind kind
@template.manage.view(frame = frame, guest = guest, body = @`
<form class="act narrow stack" id="introduce" method="post" action="/view">
  <input type="hidden" name="token" value="${frame.visitor().token()}">
  <input type="hidden" name="of" value="${kind.word()}">
  <input type="hidden" name="guest" value="${guest}">
  <div class="field">
    <label for="who">Your name, for the log</label>
    <input type="text" id="who" name="who" required autofocus>
  </div>
  <p class="buttons"><button class="primary">Open</button></p>
</form>
`)
