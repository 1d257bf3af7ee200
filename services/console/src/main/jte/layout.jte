@import dev.holdfast.console.page.Frame
@import gg.jte.Content
@param Frame frame
@param Content content
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="htmx-config" content='{"includeIndicatorStyles":false,"allowEval":false,"allowScriptTags":false,
  "selfRequestsOnly":true,"historyEnabled":false,"historyCacheSize":0,"attributesToSettle":[]}'>
<title>${frame.title()}${frame.titleEnd()}</title>
<link rel="icon" id="icon" type="image/svg+xml" href="/assets/icon.svg">
<link rel="stylesheet" href="/assets/console.css">
<link rel="stylesheet" href="/assets/history.css">
<link rel="stylesheet" href="/assets/act.css">
<link rel="stylesheet" href="/assets/hosts.css">
@if(frame.visitor() != null)
<script defer src="/webjars/htmx.org/2.0.11/dist/htmx.min.js"></script>
<script defer src="/assets/console.js"></script>
<script defer src="/assets/history.js"></script>
<script defer src="/assets/name.js"></script>
@endif
</head>
<body data-stream="${frame.stream()}" data-title-end="${frame.titleEnd()}">
<a class="skip" href="#main">Skip to the content</a>
<header class="bar">
  <p class="brand">
    <svg viewBox="0 0 24 24" aria-hidden="true">
      <path d="M12 7v15M7 10h10M4 14c0 5 4 8 8 8s8-3 8-8"/><circle cx="12" cy="4.4" r="2.4"/>
    </svg>
    Holdfast <span id="cluster">${frame.cluster()}</span>
  </p>
  @if(frame.visitor() != null && !frame.cluster().isEmpty())
    <nav aria-label="Pages"><ul>
      @template.page.tab(frame = frame, path = "/", label = "Overview")
      @template.page.tab(frame = frame, path = "/guests", label = "Guests")
      @template.page.tab(frame = frame, path = "/copies", label = "Copies")
      @template.page.tab(frame = frame, path = "/events", label = "Events")
      @template.page.tab(frame = frame, path = "/outages", label = "Outages")
    </ul></nav>
  @endif
  @if(frame.visitor() != null)
    <form class="me" id="logout" method="post" action="/logout">
      <span id="me">${frame.visitor().name()} <span class="dim">may ${frame.visitor().role().toString()}</span></span>
      <input type="hidden" name="token" value="${frame.visitor().token()}">
      <button>Log out</button>
    </form>
  @endif
</header>
<main id="main" tabindex="-1">
${content}
</main>
</body>
</html>
