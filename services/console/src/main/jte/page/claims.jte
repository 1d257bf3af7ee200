@import java.util.List
@param List<String> claims
@for(String claim : claims)
<p class="claim note">${claim}</p>
@endfor
