@import dev.holdfast.console.http.Link
@import dev.holdfast.console.page.Frame
@param Frame frame
@param String path
@param String label
!{String current = frame.path().equals(path) ? "page" : null;}
<li><a href="${Link.to(path, "at", frame.at())}" aria-current="${current}">${label}</a></li>
