@import dev.holdfast.console.page.Capacity
@param Capacity capacity
<section id="capacity" class="panel stack" aria-labelledby="capacity-h" hidden="${capacity == null}">
  <h2 id="capacity-h">Capacity
    <span class="sub${capacity != null && capacity.isOld() ? "" : " was"}">when last known</span></h2>
  @if(capacity != null)
    <table class="rows">
      <thead><tr>
        <td></td><th scope="col">Used</th><th scope="col">Promised</th><th scope="col" class="n">In all</th>
      </tr></thead>
      <tbody>
        @for(Capacity.Resource resource : capacity.resources())
          <tr data-resource="${resource.name()}">
            <th scope="row">${resource.name()}</th>
            @template.page.amount(resource = resource, amount = resource.used())
            @template.page.amount(resource = resource, amount = resource.promised())
            <td class="n">${resource.text(resource.total() == 0 ? null : Long.valueOf(resource.total()))}</td>
          </tr>
        @endfor
      </tbody>
    </table>
    <p class="hint">Used processor and memory are those of its guests. Each is measured once a minute, and rounded down to
      0.25 cores and 256 MiB. Promised disk is the full size of the machines' disks and replicas here.</p>
    <dl class="facts">@template.page.facts(facts = capacity.facts())</dl>
    @for(Capacity.Loss loss : capacity.losses())
      <div class="loss" data-loss="${loss.node()}">
        <h3>If ${loss.node()} fails</h3>
        <p>${loss.arriving()} ${loss.left()}</p>
        @for(String trouble : loss.troubles())
          <p class="notice warn">${trouble}</p>
        @endfor
      </div>
    @endfor
  @endif
</section>
