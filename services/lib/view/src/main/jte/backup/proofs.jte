@import dev.holdfast.core.backup.Backup
@import dev.holdfast.core.backup.Proof.Verdict
@import dev.holdfast.view.output.Size
@import dev.holdfast.view.output.Span
@import java.time.LocalDate
@import java.time.ZoneOffset
@import java.time.temporal.ChronoUnit
@param ProofReport report
!{var title = "Proofs of the backups of " + (report.only() == null ? "all guests" : report.only());}
@template.receipt.sheet(style = ProofsPage.style(), cluster = report.cluster(),
    title = title + ", " + report.cluster(), kind = "Test restores", body = @`
<h1>${title}</h1>
<p id="period">From ${report.period()}.</p>
<p>A proof restores a backup, starts the copy apart from everything else and asks the guest's own probe.</p>
<div class="big">
<div id="passed"><b>${report.count(Verdict.PROVEN)}</b><span>passed: the restored copy answered</span></div>
<div id="failed"><b>${report.count(Verdict.FAILED)}</b><span>failed: the backup was damaged, or the copy did not answer</span></div>
<div id="not-tried"><b>${report.count(Verdict.NOT_PROVEN)}</b><span>not tried to the end: this says nothing about the backup</span></div>
</div>

<h2>Summary</h2>
@if(report.guests().isEmpty())
<p>The log has no backup and no proof in this period.</p>
@else
<table class="summary">
<thead><tr><th>guest</th><th class="n">backups made</th><th class="n">backups failed</th><th class="n">proofs passed</th>
<th class="n">proofs failed</th><th class="n">not tried</th><th>longest gap without a passed proof</th></tr></thead>
@for(var guest : report.guests())
!{long passed = guest.count(Verdict.PROVEN); long failed = guest.count(Verdict.FAILED);}
<tr><td>@if(guest.proofs().isEmpty())${guest.name()}@else<a href="#guest-${guest.name()}">${guest.name()}</a>@endif</td>
<td class="n">${guest.backups()}</td><td class="n">${guest.failedBackups()}</td>
<td class="n${passed == 0 ? " bad" : ""}">${passed}</td><td class="n${failed > 0 ? " bad" : ""}">${failed}</td>
<td class="n">${guest.count(Verdict.NOT_PROVEN)}</td>
<td>${ProofLines.gap(guest)} <span class="note one">from ${LocalDate.ofInstant(guest.gap().from(), ZoneOffset.UTC).toString()}</span></td></tr>
@endfor
</table>
<p class="note">Gaps are counted within this period: from its beginning or the guest's very first backup,
to its end or until the guest was removed or its backups were switched off.</p>
@endif
@if(!report.without().isEmpty())
<h2>Guests without backups</h2>
<p id="without" class="names">${String.join(", ", report.without())}</p>
<p class="note">The log has no backup of them in this period.
Named are today's guests, and those that were declared, changed or removed in it.</p>
@endif

@for(var guest : report.guests().stream().filter(each -> !each.proofs().isEmpty()).toList())
<h2 id="guest-${guest.name()}">Receipts of ${guest.name()}</h2>
<table class="receipts">
<thead><tr><th class="n">decision</th><th>ended, UTC</th><th>proof</th><th>backup</th><th class="n">data age</th><th class="n">size</th>
<th class="n">restore</th><th class="n">first answer</th><th>target, node and result</th></tr></thead>
@for(var filed : guest.proofs())
!{var proof = filed.what(); boolean isShort = proof.detail().length() <= ProofsPage.SHORT_DETAIL;}
<tbody class="${proof.verdict() == Verdict.FAILED ? "failed" : null}"><tr><td class="n" data-name="decision">${filed.decision()}</td>
<td class="one">${BackupText.time(proof.at()).replace(" UTC", "")}</td><td class="one verdict">${BackupText.verdict(proof.verdict())}</td>
<td data-name="backup"><code title="${proof.backup()}">${proof.backup() == null ? "-" : Backup.shortId(proof.backup())}</code></td>
<td class="n" data-name="data age">${ProofLines.dataAge(proof)}</td>
<td class="n" data-name="size">${proof.restoreTook() == null ? "-" : Size.of(proof.bytes())}</td>
<td class="n" data-name="restore">${Span.of(proof.restoreTook())}</td>
<td class="n" data-name="first answer">${Span.of(proof.answerTook())}</td>
<td class="text">${proof.target()}, node ${proof.node()}${isShort ? ": " + proof.detail() : ""}</td></tr>
@if(!isShort)
<tr class="detail"><td></td><td class="text" colspan="8">${proof.detail()}</td></tr>
@endif
</tbody>
@endfor
</table>
@endfor

<h2>How to check this</h2>
<p>Each receipt is a decision on the cluster's log. On any host that reaches the cluster:</p>
<table class="checks">
<tr><td><code>holdfast why DECISION</code></td><td>shows that decision and the report that led to it, while the journal still holds it</td></tr>
<tr><td><code>holdfast audit</code></td><td>checks that no journal entry was changed</td></tr>
<tr><td><code>holdfast backup proofs --since ${report.from().truncatedTo(ChronoUnit.SECONDS).toString()}</code></td>
<td>lists these receipts and later ones</td></tr>
</table>
<p>Cluster id <code>${report.clusterId()}</code>. This page was made at ${BackupText.time(report.madeAt())}.</p>
`)
