@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.NodeRow
@param String id
@param NodeRow row
@param Address address
<li id="${id}" data-node="${row.name()}" data-tone="${row.state().tone()}">
  <div class="head">
    <h3><a href="${address.linkTo("/node", row.name())}">${row.name()}</a></h3>
    <p class="state">@template.page.state(state = row.state())</p>
  </div>
  <dl class="facts">@template.page.nodeLines(row = row)</dl>
</li>
