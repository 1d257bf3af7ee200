@import dev.holdfast.console.sites.AllSites
@param AllSites sites
<section id="verdict" class="verdict ${sites.worst().tone()}" data-state="${sites.worst().word()}"
    data-title="${sites.title()}" aria-labelledby="sentence">
  @template.page.icon(tone = sites.worst().tone().equals("unknown") ? "old" : sites.worst().tone())
  <div>
    <h1 id="sentence" aria-live="polite">${sites.sentence()}</h1>
    <p id="detail">${sites.detail()}</p>
  </div>
</section>
