@import dev.holdfast.view.output.Span
@import dev.holdfast.view.output.Wording
@param ReceiptPage page
!{var receipt = page.receipt; var words = page.words; var secrets = page.secrets;}
!{var at = receipt.recovered().at(); var proof = receipt.proof(); var loss = receipt.loss();}
@template.receipt.sheet(style = ReceiptPage.style(), cluster = page.cluster,
    title = (receipt.isLive() ? "Live migration" : "Outage") + " of " + receipt.guest() + ", receipt " + receipt.number(),
    kind = (receipt.isLive() ? "Migration" : "Outage") + " receipt no. " + receipt.number(), body = @`
<h1>${receipt.guest()} ${page.headline()}</h1>
<p>${Wording.capitalized(ReceiptWords.way(receipt))}, ${words.day(at)}. Time zone: ${words.zone(at)}.</p>
@if(receipt.asked() != null)
<p class="${receipt.isDrill() ? "drill" : "asked"}">${secrets.masked(words.asked(receipt))}</p>
@endif
<div class="big">
<div id="outage"><b>${ReceiptWords.outage(receipt)}</b><span>outage: ${ReceiptWords.outageMeans(receipt)};
${Span.of(receipt.outage())} of log time</span></div>
<div id="rpo"><b>${ReceiptWords.loss(receipt)}</b><span>of data that may be lost (RPO)</span></div>
<div><b>${receipt.to().node()}</b><span>runs there now, under epoch ${receipt.to().epoch()}${page.before()}</span></div>
</div>

<h2>What happened</h2>
<svg class="bar" viewBox="0 0 ${ReceiptPage.BAR} 44" role="img" aria-label="The phases of the outage in proportion">
@for(var part : page.bar())
<rect x="${ReceiptPage.coordinate(part.x())}" y="0" width="${ReceiptPage.coordinate(part.width() - 1)}" height="24" fill="${part.colour()}"/>
@if(part.width() > 110)
<text x="${ReceiptPage.coordinate(part.x() + 4)}" y="40" font-size="14" fill="#111">${ReceiptWords.step(part.phase().step())} ${Span.of(part.took())}</text>
@endif
@endfor
</svg>
<table>
<thead><tr><th>phase</th><th>what had happened by its end</th><th class="n">after</th><th class="n">time of day</th></tr></thead>
<tr><td></td><td>${page.beginning()}</td><td class="n">0.000 s</td><td class="n">${words.time(receipt.begunAt())}</td></tr>
@for(var part : page.bar())
!{var phase = part.phase();}
<tr><td><svg class="swatch" viewBox="0 0 1 1"><rect width="1" height="1" fill="${part.colour()}"/></svg>${ReceiptWords.step(phase.step())}</td>
<td>${ReceiptWords.meaning(receipt, phase.step())}</td>
<td class="n">${ReceiptWords.after(phase.until())}</td><td class="n">${words.time(phase.line().at())}</td></tr>
@endfor
</table>
<p class="note">${ReceiptWords.clocks()}</p>
@if(receipt.ownStart() != null)
<p class="note">The guest's own start took ${ReceiptWords.ownStart(receipt)}.</p>
@endif
@if(!receipt.whole())
<p>The start of this outage is no longer in the journal and is not shown.</p>
@endif

<h2>What was lost</h2>
<p>${ReceiptWords.lossMeans(receipt)}</p>
@if(loss.snapshot() != null)
<p>The promoted snapshot was <code>${loss.name()}</code>, GUID <code>${loss.guid()}</code>,
of node ${loss.snapshot().owner()}${loss.asOf() == null ? "" : ", taken at " + words.time(loss.asOf())}.</p>
@endif
@if(words.kept(receipt) != null)
<p>${words.kept(receipt)}</p>
@endif

<h2>Why it could not run twice</h2>
<p id="rule">Rule <b>${proof.rule()}</b>: ${ReceiptWords.rule(receipt)}.</p>
<p>${secrets.masked(proof.says())}</p>
@if(proof.onPromises() != null)
<p id="promises">The fence came late: ${ReceiptWords.promises(receipt.from().node(), proof.onPromises())}.</p>
@endif
@if(!proof.evidence().isEmpty())
<table id="evidence">
<thead><tr><th>witness</th><th class="n">from heartbeat at offset</th><th class="n">to heartbeat at offset</th>
<th class="n">confirmed silence</th><th class="n">needed</th></tr></thead>
@for(var evidence : proof.evidence())
<tr><td>node ${evidence.witness()}, life ${evidence.incarnation().toString()}</td>
<td class="n">${evidence.baseOffset()}</td><td class="n">${evidence.offset()}</td>
<td class="n">${ReceiptWords.after(evidence.proven())}</td><td class="n">${ReceiptWords.after(proof.needed())}</td></tr>
@endfor
</table>
@endif
<p class="note">Before: ${ReceiptWords.runner(receipt.from())}. After: ${ReceiptWords.runner(receipt.to())}.
In force: ${ReceiptWords.timing(receipt)}.</p>

<h2>Every decision, with its hash in the journal</h2>
<table id="decisions">
<thead><tr><th class="n">no.</th><th class="n">entry</th><th class="n">after</th><th>decision, rule and hash</th></tr></thead>
@for(var line : receipt.decisions())
<tr><td class="n">${line.decision().sequence()}</td><td class="n">${line.entry()}</td><td class="n">${ReceiptWords.after(line.after())}</td>
<td>${secrets.masked(line.decision().event().summary())} <span>(${line.decision().cause().rule()})</span><code class="hash">${line.hash()}</code></td></tr>
@endfor
</table>

<h2>How to check this</h2>
<p>Each hash covers its entry and the hash before it. Changing one entry changes all later hashes.
On any host that reaches the cluster:</p>
<table class="checks">
<tr><td><code>./holdfast audit</code></td><td>checks that no journal entry was changed</td></tr>
<tr><td><code>./holdfast replay</code></td><td>checks that the same rules give the same decisions</td></tr>
<tr><td><code>./holdfast receipt ${receipt.number()}</code></td><td>shows this receipt again; the hashes must match those above</td></tr>
<tr><td><code>${page.export()}</code></td><td>saves the journal of that time; keep it with this page.
The commands above read it with --file. Masking passwords changes the hashes; --with-passwords keeps them</td></tr>
</table>
<p>Cluster id <code>${receipt.settings().clusterId()}</code>.
The journal entry of this receipt is ${receipt.recovered().entry()}, hash <code>${receipt.recovered().hash().substring(0, 16)}&hellip;</code></p>
`)
