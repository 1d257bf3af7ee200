@import dev.holdfast.view.backup.TargetRoom
@import dev.holdfast.view.output.Wording
@param TargetRoom room
<p class="note" data-target="${room.target()}">Target <b>${room.target()}</b>: ${room.space()}. ${room.forecast()} ${room.offsite()}
  @if(room.notesNoSpace())
    <span class="dim">To do:</span> run <code>${Wording.here("./holdfast backup space")}</code> at the target, every hour.
  @endif
</p>
