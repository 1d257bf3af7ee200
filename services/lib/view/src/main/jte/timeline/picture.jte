@param Picture picture
!{var lanes = picture.lanes().lanes(); int bottom = Picture.top(lanes.size()); int height = bottom + 46;}
<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${Picture.WIDTH} ${height}" width="${Picture.WIDTH}" height="${height}"
     font-family="system-ui, sans-serif" font-size="12">
<style>
.WELL { fill: #2e7d32 } .UNCERTAIN { fill: #f9a825 } .DOWN { fill: #c62828 } .OFF { fill: #b0bec5 }
.in { fill: #fff } .UNCERTAINin, .OFFin { fill: #222 } .axis { stroke: #ccc } .mark { stroke: #222 }
</style>
<rect width="100%" height="100%" fill="#fff"></rect>
<text x="${Picture.LEFT}" y="22" font-size="16" font-weight="600">${picture.title()}</text>
@for(var tick : picture.axis().ticks())
!{double x = picture.left(tick.at());}
<line class="axis" x1="${x}" y1="52" x2="${x}" y2="${bottom + 6}"></line>
<text x="${x}" dx="3" y="50" fill="#555">${tick.label()}</text>
@endfor
@for(int index = 0; index < lanes.size(); index++)
!{var lane = lanes.get(index);}
<g transform="translate(0 ${Picture.top(index)})">
<text x="8" y="16" font-weight="600">${lane.name()}</text>
<text x="8" y="29" fill="#777" font-size="10">${lane.guest() ? "guest" : "node"}</text>
@for(var span : lane.spans())
<rect class="${span.kind()}" x="${picture.left(span.from())}" width="${picture.width(span)}" height="22">
<title>${lane.name()}: ${span.says()}, ${picture.time(span.from())} to ${picture.time(span.to())}</title></rect>
@if(picture.fitsItsText(span))
<text class="in ${span.kind()}in" x="${picture.left(span.from())}" dx="5" y="15">${span.says()}</text>
@endif
@endfor
@for(var mark : picture.lanes().marks())
@if(mark.entity().equals(lane.name()))
!{double x = picture.left(mark.at());}
<line class="mark" x1="${x}" y1="22" x2="${x}" y2="30"><title>${picture.time(mark.at())} ${mark.summary()}</title></line>
@endif
@endfor
</g>
@endfor
<g transform="translate(${Picture.LEFT} ${bottom + 22})" fill="#333">
<rect class="WELL" x="0" width="12" height="12"></rect><text x="17" y="10">live, answers</text>
<rect class="UNCERTAIN" x="133" width="12" height="12"></rect><text x="150" y="10">suspect, changing</text>
<rect class="DOWN" x="292" width="12" height="12"></rect><text x="309" y="10">fenced, lapsed, down</text>
<rect class="OFF" x="470" width="12" height="12"></rect><text x="487" y="10">stopped, absent</text>
</g>
</svg>
