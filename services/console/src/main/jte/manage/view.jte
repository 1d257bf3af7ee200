@import dev.holdfast.console.http.Link
@import dev.holdfast.console.page.Frame
@import gg.jte.Content
@param Frame frame
@param String guest
@param Content body
@template.layout(frame = frame, content = @`
<link rel="stylesheet" href="/assets/viewer.css">
<section class="panel stack">
  <div class="head">
    <h1>${frame.title()}</h1>
    <a class="button" href="${Link.to("/guest", "name", guest)}">Show guest ${guest}</a>
  </div>
  ${body}
</section>
`)
