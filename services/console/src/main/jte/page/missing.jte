@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Situation
@param Situation situation
@param Address address
<section id="subject" class="panel stack">
  <h1>${address.heading()}</h1>
  <p>${situation.empty("The cluster has no " + address.path().substring(1) + " of this name.")}
    <a href="${address.linkTo("/", null)}">Overview</a></p>
</section>
