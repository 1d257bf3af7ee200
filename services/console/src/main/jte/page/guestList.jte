@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Paging
@import dev.holdfast.console.page.Part
@import dev.holdfast.console.page.Situation
@import java.util.List
@param List<Part> rows
@param Paging paging
@param Situation situation
@param Address address
<div id="guest-list">
  @if(rows.isEmpty() && address.name() != null)
    <p class="empty">${situation.empty("No guest is on this node.")}</p>
  @elseif(rows.isEmpty() && (!address.search().isEmpty() || address.show() != Address.Show.ALL))
    <p class="empty">${situation.empty("No guest fits this search and filter.")}</p>
  @elseif(rows.isEmpty())
    <p class="empty">${situation.empty("No guests yet. Each will be listed here with its node and its copies.")}</p>
  @else
    <table class="guests">
      <thead><tr>
        <th scope="col">Guest</th><th scope="col">State</th><th scope="col">Node</th>
        <th scope="col" class="wide">Copies, age</th><th scope="col" class="n">Could lose</th>
        <th scope="col" class="n wide">Last outage</th>
      </tr></thead>
      <tbody>
        @for(Part row : rows)
          $unsafe{row.html()}
        @endfor
      </tbody>
    </table>
    @if(address.isList())
      @template.page.pager(paging = paging, address = address, what = "guests")
    @else
      <p class="more">
        !{String where = address.name() == null ? "" : " on " + address.name();}
        <a id="all-guests" href="${address.linkToList("/guests", address.name(), Address.Show.ALL)}">All
          ${paging.total() == 1 ? "" : paging.total() + " "}guests${where}</a>
        <span class="dim">What needs you comes first.</span>
      </p>
    @endif
  @endif
</div>
