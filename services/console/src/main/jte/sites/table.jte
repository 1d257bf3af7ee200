@import dev.holdfast.console.sites.AllSites
@import dev.holdfast.console.sites.SiteRow
@param AllSites sites
<section id="sites" class="panel" aria-labelledby="sites-h">
  <h2 id="sites-h">Sites <span class="sub">what needs you comes first</span></h2>
  <table class="rows sites">
    <thead><tr>
      <th scope="col">Site</th><th scope="col">State</th><th scope="col">Nodes</th><th scope="col">Guests</th>
      <th scope="col">Oldest copy</th><th scope="col">Age of the data</th><th scope="col">Local time</th>
    </tr></thead>
    <tbody>
    @for(SiteRow row : sites.rows())
      @template.sites.row(row = row)
    @endfor
    </tbody>
  </table>
</section>
