@import dev.holdfast.console.page.Address
@import dev.holdfast.console.page.IsoRow
@import dev.holdfast.console.page.Situation
@import dev.holdfast.view.output.Size
@import java.util.List
@param List<IsoRow> rows
@param Address address
@param Situation situation
<div id="iso-list">
  @if(rows.isEmpty())
    <p class="empty">${situation.empty("No node has an image yet.")}</p>
  @else
    <ul class="isos">
      @for(IsoRow row : rows)
        <li class="stack" data-iso="${row.image().name()}">
          <h2>${row.image().name()} <span class="sub">${Size.of(row.image().bytes())}</span>
            <span class="sub was">when last known</span></h2>
          <dl class="facts">
            <dt>on</dt><dd>${row.nodes()}</dd>
            <dt>path</dt><dd><code>${row.image().path()}</code></dd>
            @if(!row.users().isEmpty())
              <dt>in the drive of</dt>
              <dd>
                @for(String guest : row.users())
                  <a class="copy" href="${address.linkTo("/guest", guest)}">${guest}</a>
                @endfor
              </dd>
            @endif
          </dl>
          @if(!row.lacking().isEmpty())
            <p class="notice warn">Missing on ${row.lacking()}. A machine that starts there finds its drive empty.</p>
          @endif
          @template.page.buttons(buttons = row.buttons(), about = row.image().name())
        </li>
      @endfor
    </ul>
  @endif
</div>
