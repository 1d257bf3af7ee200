@param String look
<%-- Each kind has its own height or outline, so that colour is not the only sign. --%>
!{int inset = look.equals("is-down") ? 0 : look.equals("is-uncertain") ? 2 : 4;}
<rect y="${inset}" width="100%" height="${26 - 2 * inset}"></rect>
