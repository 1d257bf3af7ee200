@import dev.holdfast.console.page.Fact
@import java.util.List
@param List<Fact> facts
<section id="specification" aria-labelledby="specification-h" hidden="${facts.isEmpty()}">
  <h2 id="specification-h">Specification</h2>
  <dl class="facts">@template.page.facts(facts = facts)</dl>
  <p class="more hint">Commands and values can hold secrets and are not shown.</p>
</section>
