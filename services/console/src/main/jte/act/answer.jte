@import dev.holdfast.console.act.AnswerPage
@import dev.holdfast.console.page.Frame
@param Frame frame
@param AnswerPage page
@param String asked
@param String subject
@param String back
@template.layout(frame = frame, content = @`
<section class="act panel narrow stack">
  <p class="dim">${asked}</p>
  <h1>${page.title()}</h1>
  <div class="notice stack ${page.tone()}" id="answer" role="status">
    @for(String line : page.lines())
      <p>${line}</p>
    @endfor
  </div>
  @if(page.waits())
    <progress aria-label="Waiting for the log"></progress>
    <p class="hint">This page loads itself again. Leaving it does not cancel the command.</p>
  @endif
  <p class="buttons">
    <a class="button primary" href="${back}">Show ${subject}</a>
    @if(!page.again().isEmpty())
      <a class="button" id="again" href="${page.again()}">Ask again</a>
    @endif
  </p>
</section>
`)
