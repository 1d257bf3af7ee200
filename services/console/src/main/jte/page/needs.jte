@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.NeedCard
@import dev.holdfast.console.page.Situation
@import dev.holdfast.console.page.Times
@import java.time.Duration
@import java.util.List
@param List<NeedCard> cards
@param int total
@param Situation situation
@param Address address
<section id="needs" aria-labelledby="needs-h" hidden="${cards.isEmpty()}">
  <h2 id="needs-h">${situation.isPast() ? "Needed a person" : "Needs you"} <span class="count">${total}</span>
    <span class="sub was">when last known</span></h2>
  <ul class="cards">
    @for(NeedCard card : cards)
      !{String subject = card.first().subject();}
      <li id="${card.id()}" class="${card.tone()}" data-need="${card.area()}" data-subject="${subject}">
        <h3>@template.page.icon(tone = card.tone()) ${card.title()}</h3>
        @if(!card.guests().isEmpty())
          <p>
            @for(String guest : card.guests().subList(0, Math.min(6, card.guests().size())))
              <a class="copy" href="${address.linkTo("/guest", guest)}">${guest}</a>
            @endfor
            <a class="copy" href="${address.linkToList("/guests", "", Address.Show.TROUBLE)}">All guests in trouble</a>
          </p>
        @endif
        @if(!card.why().isEmpty())
          <p class="note"><span class="dim">${card.guests().isEmpty() ? "Details" : subject}:</span> ${card.why()}</p>
        @endif
        @if(!card.first().advice().isEmpty())
          <p class="note"><span class="dim">To do${card.guests().isEmpty() ? "" : " for each"}:</span>
            !{List<String> parts = card.advice();}
            ${parts.getFirst()}
            @for(int i = 1; i < parts.size(); i += 2)<code>${parts.get(i)}</code>${parts.get(i + 1)}@endfor
          </p>
        @endif
        @template.page.claims(claims = card.claims())
        @template.page.buttons(buttons = card.buttons(), about = subject)
        <p class="since">
          @if(card.since() != null)
            since <span class="age">${Times.moment(card.since(), situation.at())}</span>, for
            @template.page.age(age = Duration.between(card.since(), situation.at()))
          @endif
          @if(card.path() != null && address.name() == null)
            <a href="${address.linkTo(card.path(), subject)}">More on ${subject}</a>
          @endif
        </p>
      </li>
    @endfor
  </ul>
  @if(total > cards.size())
    <p class="more">${total - cards.size()} more are left out.
      <a href="${address.linkToList("/guests", "", Address.Show.TROUBLE)}">All guests in trouble</a></p>
  @endif
</section>
