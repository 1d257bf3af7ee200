@import dev.holdfast.console.history.OutageList
@param OutageList outages
<section id="outages" aria-labelledby="outages-h">@template.history.outages(outages = outages)</section>
