@import dev.holdfast.console.http.Visitor
@import dev.holdfast.console.page.Frame
@param String cluster
@param String title
@param String message
@param Visitor visitor
@template.layout(frame = new Frame(cluster, title, visitor), content = @`
<section class="panel narrow stack">
<h1>${title}</h1>
<p id="error">${message}</p>
<p><a href="/">Go to the first page</a></p>
</section>
`)
