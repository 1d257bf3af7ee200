@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Paging
@import dev.holdfast.console.page.Part
@import dev.holdfast.console.page.Situation
@import java.util.List
@param List<Part> rows
@param Paging paging
@param Situation situation
@param Address address
<div id="copy-list">
  @if(rows.isEmpty())
    <p class="empty">${situation.empty("No copies to show. Each guest's copies on other nodes would be here.")}</p>
  @else
    <table class="rows">
      <thead><tr>
        <th scope="col">Guest</th><th scope="col" class="wide">From</th><th scope="col">Copy on</th>
        <th scope="col">State</th><th scope="col" class="n">Age</th><th scope="col" class="n wide">Planned every</th>
      </tr></thead>
      <tbody>
        @for(Part row : rows)
          $unsafe{row.html()}
        @endfor
      </tbody>
    </table>
    @template.page.pager(paging = paging, address = address, what = "copies")
  @endif
</div>
