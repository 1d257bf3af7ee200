@import dev.holdfast.console.page.Capacity
@param Capacity.Resource resource
@param Long amount
<td>${resource.text(amount)}
  @if(amount != null && resource.total() > 0)
    <svg class="meter" aria-hidden="true"><rect class="rail" width="100%" height="100%" rx="3"/>
      <rect class="fill" width="${resource.percent(amount)}%" height="100%" rx="3"/></svg>
    @if(amount > resource.total())
      <span class="hint">more than it has</span>
    @endif
  @endif
</td>
