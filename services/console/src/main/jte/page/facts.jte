@import dev.holdfast.console.page.Fact
@import java.util.List
@param List<Fact> facts
@for(Fact fact : facts)
<dt>${fact.name()}</dt><dd>${fact.value()}</dd>
@endfor
