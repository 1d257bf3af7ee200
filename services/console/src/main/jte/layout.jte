@import dev.holdfast.console.page.Frame
@import gg.jte.Content
@param Frame frame
@param Content content
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${frame.title()} · ${frame.cluster()} · Holdfast</title>
<link rel="stylesheet" href="/assets/console.css">
</head>
<body>
<main>${content}</main>
</body>
</html>
