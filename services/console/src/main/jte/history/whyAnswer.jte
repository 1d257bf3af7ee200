@import dev.holdfast.console.http.Link
@import dev.holdfast.console.page.Sentence
@import dev.holdfast.view.journal.WhyAnswer
@import dev.holdfast.cluster.security.Secrets
@param WhyAnswer answer
@param Secrets secrets
@param boolean isPart
!{var explanation = answer.explanation();}
@for(String sentence : answer.opening())
<p>${secrets.masked(sentence)}</p>
@endfor
@if(answer.hidesNode())
<p>This is about the guest. <a href="${Link.to("/why", "node", explanation.subject())}">A node has the same name.</a></p>
@endif
@if(explanation.decision() != null)
@if(!isPart)
<p class="note">@template.page.sentence(sentence = Sentence.of(explanation.decision().decision().event(), secrets))</p>
@endif
<dl class="why-facts">
@for(var fact : answer.facts())
<dt>${fact.name()}</dt><dd>${secrets.masked(fact.text())}</dd>
@endfor
</dl>
@endif
@if(!explanation.refused().isEmpty())
<p><b>Nodes that could not take it:</b></p>
<dl class="why-facts">
@for(var refusal : explanation.refused())
<dt>${refusal.node()}</dt><dd>${secrets.masked(refusal.reason())} (${refusal.rule().name()})</dd>
@endfor
</dl>
@endif
@if(explanation.chain().size() > 1)
<details class="why-more" open="${!isPart}"><summary>Decisions before and after: ${explanation.chain().size()}</summary>
<ol class="why-chain">
@for(var told : explanation.chain())
<li><span class="dim">${WhyAnswer.time(told)}
<a href="${Link.to("/why", "decision", told.decision().sequence())}"><span class="vh">decision </span>${told.decision().sequence()}</a>
${told.decision().cause().rule().name()}</span> @template.page.sentence(sentence = Sentence.of(told.decision().event(), secrets))</li>
@endfor
</ol>
</details>
@endif
@if(isPart && explanation.decision() != null)
<p><a href="${Link.to("/why", "decision", explanation.decision().decision().sequence())}">Open as a page</a></p>
@endif
