@param String message
@param String again
<p role="alert">${message} <a href="${again}">Try again</a></p>
