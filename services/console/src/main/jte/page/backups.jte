@import dev.holdfast.console.act.Button
@import dev.holdfast.console.http.Link
@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.BackupPanel
@import java.util.List
@param BackupPanel panel
@param List<Button> buttons
@param Address address
<section id="backups" class="panel stack" aria-labelledby="backups-h">
  <h2 id="backups-h">Backups <span class="sub was">when last known</span></h2>
  <p class="backup" id="backup-summary">@template.page.backupLine(line = panel.line())</p>
  @if(panel.next() != null)
    <p class="note" id="backup-next">Next backup: ${panel.next()}</p>
  @endif
  @if(!panel.activity().isEmpty())
    <p class="note" id="backup-activity">${panel.activity()}</p>
  @endif
  @if(panel.progress() != null)
    <progress aria-labelledby="backup-activity" max="${panel.progress().total()}" value="${panel.progress().done()}"></progress>
  @endif
  @for(String setback : panel.setbacks())
    <p class="notice warn note">${setback}</p>
  @endfor
  @if(!panel.rows().isEmpty())
    <table class="rows">
      <thead><tr>
        <th scope="col">Backup</th><th scope="col" class="n">Age of data</th><th scope="col" class="n wide">Size</th>
        <th scope="col" class="n">Added</th><th scope="col" class="n">Proven</th>
      </tr></thead>
      <tbody>
        @for(BackupPanel.Row row : panel.rows())
          <tr data-backup="${row.id()}">
            <th scope="row">${row.id()}<span class="phone dim">${row.size()}</span></th>
            <td class="n">${row.age()}</td>
            <td class="n wide">${row.size()}</td>
            <td class="n">@if(row.first())<span class="dim">first:</span> @endif<span class="age">${row.added()}</span></td>
            <td class="n">
              @if(row.tone().isEmpty())
                <span class="dim">–</span>
              @else
                @template.page.icon(tone = row.tone()) ${row.proof()}
              @endif
            </td>
          </tr>
        @endfor
      </tbody>
    </table>
  @endif
  @template.page.room(room = panel.room())
  @template.page.buttons(buttons = buttons)
  <p class="more">
    <a id="proofs" href="${panel.proofs()}">Every proof of ${panel.year()}</a>
    <a href="${Link.to("/proofs", "year", panel.year() - 1, "guest", address.name())}">Proofs of ${panel.year() - 1}</a>
    <span class="dim">The table shows only the newest backups and proofs.</span>
  </p>
</section>
