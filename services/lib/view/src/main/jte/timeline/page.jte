@param Picture picture
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<title>${picture.title()}</title>
<style>
body { font: 14px system-ui, sans-serif; margin: 24px; color: #222 }
svg { max-width: 100%; height: auto }
table { border-collapse: collapse; margin-top: 16px }
td, th { padding: 3px 10px 3px 0; text-align: left; vertical-align: top; border-bottom: 1px solid #ddd }
td:first-child, td:nth-child(3) { white-space: nowrap }
</style>
</head>
<body>
@template.timeline.picture(picture = picture)
<table>
<tr><th>time</th><th>decision</th><th>about</th><th>rule</th><th>what</th></tr>
@for(var mark : picture.lanes().marks())
<tr><td>${picture.time(mark.at())}</td><td>${mark.sequence()}</td><td>${mark.entity()}</td><td>${mark.rule()}</td><td>${mark.summary()}</td></tr>
@endfor
</table>
</body>
</html>
