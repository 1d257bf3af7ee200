@import dev.holdfast.console.page.Frame
@param String cluster
@param String next
@template.layout(frame = new Frame(cluster, "Opening", null), content = @`
<section class="panel narrow stack">
<h1>Opening the console</h1>
<p><a href="${next}">Continue</a></p>
</section>
`)
