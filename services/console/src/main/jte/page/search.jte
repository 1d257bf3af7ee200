@import dev.holdfast.console.page.Address
@param Address address
@param String path
<form class="filter" role="search" action="${path}">
  !{String label = path.equals("/events") ? "Guest, node or text" : "Find a guest or node";}
  <input type="search" id="search" name="q" value="${address.search()}" maxlength="200" placeholder="${label}"
    aria-label="${label}">
  @if(address.show().parameter() != null)
    <input type="hidden" name="show" value="${address.show().parameter()}">
  @endif
  @if(address.at() != null)
    <input type="hidden" name="at" value="${address.at()}">
  @endif
  <button>Find</button>
</form>
