@import dev.holdfast.console.page.BackupLine
@param BackupLine line
@template.page.icon(tone = line.tone()) <span class="age" data-backup="${line.newest()}">${line.summary()}</span>
