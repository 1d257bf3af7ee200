@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.Paging
@param Paging paging
@param Address address
@param String what
@if(paging.total() > paging.size())
<p class="more" id="${what}-pager">
  <span class="dim">${paging.first()} to ${paging.last()} of ${paging.total()} ${what}</span>
  @if(paging.page() > 1)
    <a id="${what}-previous" rel="prev" href="${address.linkToPage(paging.page() - 1)}">Previous page</a>
  @endif
  @if(paging.last() < paging.total())
    <a id="${what}-next" rel="next" href="${address.linkToPage(paging.page() + 1)}">Next page</a>
  @endif
</p>
@endif
