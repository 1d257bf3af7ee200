@param String title
@param String style
@param String kind
@param String cluster
@param gg.jte.Content body
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${title}</title>
<style>$unsafe{style}</style>
</head>
<body>
<p class="over"><span>${kind}</span><span>Cluster ${cluster}</span></p>
${body}
<div class="sign"><div>Name</div><div>Date</div><div>Signature</div></div>
</body>
</html>
