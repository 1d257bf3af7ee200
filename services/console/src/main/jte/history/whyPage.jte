@param dev.holdfast.console.page.Frame frame
@param dev.holdfast.view.journal.WhyAnswer answer
@param dev.holdfast.cluster.security.Secrets secrets
@template.layout(frame = frame, content = @`
<section class="panel history-page why-answer">
<h1>Why: ${answer.explanation().subject()}</h1>
@template.history.whyAnswer(answer = answer, secrets = secrets, isPart = false)
</section>
`)
