@import dev.holdfast.console.manage.UsageChart
@import dev.holdfast.console.page.Frame
@import java.time.temporal.ChronoUnit
@import java.util.List
@param Frame frame
@param String guest
@param List<UsageChart> content
@template.manage.view(frame = frame, guest = guest, body = @`
<div id="usage">
  @for(UsageChart chart : content)
    <figure>
      <figcaption><strong>${chart.title()}</strong> last ${chart.last()}, at most ${chart.peak()}</figcaption>
      <svg viewBox="0 -4 600 108" aria-hidden="true"><path d="${chart.path()}"/></svg>
    </figure>
  @else
    <p>It has only just started on its node. Look again in a minute.</p>
  @endfor
</div>
@if(!content.isEmpty())
  <p class="hint">On its present node, from ${content.getFirst().from().truncatedTo(ChronoUnit.SECONDS).toString()}
    to ${content.getFirst().to().truncatedTo(ChronoUnit.SECONDS).toString()}. Disks include what snapshots copy.</p>
@endif
`)
