@import dev.holdfast.console.act.QuestionPage
@import dev.holdfast.console.act.Typed
@import dev.holdfast.console.page.Frame
@param Frame frame
@param QuestionPage page
!{var question = page.question();}
@template.layout(frame = frame, content = @`
<section class="act panel narrow stack">
  <h1>${question.title()}</h1>
  @for(String notice : page.notices())
    <p class="notice warn">${notice}</p>
  @endfor
  <ul class="act-facts">
    @for(String fact : question.facts())
      <li>${fact}</li>
    @endfor
  </ul>
  @if(!question.warning().isEmpty())
    <p class="notice bad"><strong>Warning.</strong> ${question.warning()}</p>
  @endif
  @if(question.isPossible())
    <form class="stack" id="act" method="post" action="/act">
      <input type="hidden" name="token" value="${frame.visitor().token()}">
      @for(var field : page.hidden().entrySet())
        <input type="hidden" name="${field.getKey()}" value="${field.getValue()}">
      @endfor
      @if(!question.choices().isEmpty())
        <fieldset>
          <legend>Choose one</legend>
          @if(page.errors().containsKey("choice"))
            <p class="act-error" role="alert">${page.errors().get("choice")}</p>
          @endif
          @for(var choice : question.choices())
            <label>
              <input type="radio" name="choice" value="${choice.value()}" required
                checked="${question.choices().size() == 1 || choice.value().equals(page.typed().choice())}">
              ${choice.label()}
            </label>
          @endfor
        </fieldset>
      @endif
      @if(!page.nameToType().isEmpty())
        @template.act.field(page = page, name = "confirm",
          label = "Type the name of the node (" + page.nameToType() + ")",
          value = page.typed().confirm(), longest = Typed.LONGEST_NAME, exact = true)
      @endif
      @template.act.field(page = page, name = "why",
        label = page.needsReason() ? "Reason, for the log" : "Note (optional)",
        value = page.typed().why(), longest = Typed.LONGEST_REASON, required = page.needsReason())
      @if(frame.visitor().name().isEmpty())
        @template.act.field(page = page, name = "who", label = "Your name", value = page.typed().who(),
          longest = Typed.LONGEST_NAME)
      @endif
      <div class="buttons">
        <button class="${page.hurts() ? "primary danger" : "primary"}">${question.submit()}</button>
        <a class="button" href="${page.back()}">Cancel</a>
      </div>
    </form>
  @else
    <p class="buttons"><a class="button" href="${page.back()}">Back</a></p>
  @endif
</section>
`)
