@import dev.holdfast.console.manage.ViewKind
@import dev.holdfast.console.page.Frame
@param Frame frame
@param String guest
@param ViewKind kind
@template.manage.view(frame = frame, guest = guest, body = @`
<div class="head">
  <p id="viewer-state" role="status">Connecting.</p>
  @if(kind == ViewKind.SCREEN)
    <button id="ctrl-alt-del">Send Ctrl-Alt-Del</button>
  @else
    <link rel="stylesheet" href="/assets/xterm/css/xterm.css">
  @endif
</div>
<div id="viewer" data-of="${kind.word()}" data-guest="${guest}" data-token="${frame.visitor().token()}"></div>
<p class="hint">Keys go to the machine. Ctrl-] gives the keyboard back to this page.</p>
<script type="module" src="/assets/viewer.js"></script>
`)
