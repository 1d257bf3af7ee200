@import dev.holdfast.console.http.Link
@param long decision
<div class="why-answer" hx-get="${Link.to("/why", "decision", decision, "part", 1)}"
     hx-trigger="toggle once from:closest details" hx-target="this" hx-swap="innerHTML">
<p><a href="${Link.to("/why", "decision", decision)}">Why decision ${decision} was made</a>
<span class="why-wait" role="status">Reading the journal…</span></p>
</div>
