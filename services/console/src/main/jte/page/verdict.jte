@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Situation
@import dev.holdfast.console.page.Times
@import dev.holdfast.console.page.Verdict
@import dev.holdfast.view.output.Wording
@param Verdict verdict
@param Situation situation
@param Address address
!{boolean first = address.path().equals("/");}
!{String sentence = (situation.isPast() ? "As of " + Times.time(situation.at()) + ": " : "") + verdict.sentence();}
<section id="verdict" class="verdict ${situation.isPast() ? "past" : verdict.tone()}${first ? "" : " small"}"
  aria-label="How the cluster stands" data-state="${verdict.state()}" data-old="${verdict.old()}"
  data-title="${address.title(verdict)}">
  @template.page.icon(tone = situation.isPast() || situation.isOld() ? "old" : verdict.tone())
  <div>
    @if(first)
      <h1 id="sentence" aria-live="polite">${sentence}</h1>
    @else
      <p id="sentence" aria-live="polite">${sentence}</p>
    @endif
    <p id="detail">
      @if(situation.isPast())
        This is the past: ${Times.whole(situation.at())}.
      @endif
      @if(first || situation.isOld())
        ${verdict.detail()}
      @endif
      @if(first && verdict.loss() != null && verdict.loss().isZero() && !situation.isPast())
        Losing any one node now would cost no data.
      @elseif(first && verdict.loss() != null && !situation.isPast())
        Losing any one node now would cost about @template.page.age(age = verdict.loss(), renewed = true) of data.
      @endif
      @if(verdict.stood() != null)
        Below is how things stood at <span class="age">${Times.moment(verdict.stood(), situation.at())}</span>.
      @endif
      @if(!situation.promised().guests().isEmpty())
        Leave the hosts on, and start with <code>${Wording.here("./holdfast doctor")}</code>.
      @elseif(situation.isOld() && situation.isRead() && !situation.isPast())
        Guests may have stopped or moved since. Start with <code>${Wording.here("./holdfast doctor")}</code>.
      @endif
    </p>
  </div>
  @if(situation.isPast())
    <a class="button primary" id="back-to-now" href="${address.linkToNow()}">Back to now</a>
  @elseif(situation.logAge() != null)
    <p class="fresh" id="log-age">Last heartbeat <b>@template.page.age(age = situation.logAge())</b> ago</p>
  @endif
</section>
