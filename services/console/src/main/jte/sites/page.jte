@import dev.holdfast.console.page.Frame
@import dev.holdfast.console.sites.AllSites
@param Frame frame
@param AllSites sites
@template.layout(frame = frame, content = @`
<link rel="stylesheet" href="/assets/sites.css">
@template.sites.verdict(sites = sites)
@template.sites.table(sites = sites)
`)
