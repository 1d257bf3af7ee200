@import dev.holdfast.console.login.LoginForm
@import dev.holdfast.console.login.LoginMethod
@import dev.holdfast.console.page.Frame
@import dev.holdfast.view.output.Wording
@param String cluster
@param LoginForm form
@template.layout(frame = new Frame(cluster, "Log in", null), content = @`
<section class="panel narrow stack" aria-labelledby="login-h">
<h1 id="login-h">Log in</h1>
@if(!form.notice().isEmpty())
<p id="notice" class="notice warn" role="alert">${form.notice()}</p>
@endif
@if(form.isClusterSilent())
<p>Log in to a node and run <code>${Wording.here("./holdfast doctor")}</code>. It says which nodes answer. You can log in here as soon as one broker does.</p>
@endif
@if(form.way() == LoginMethod.SECRET_ADDRESS)
<p>Open the address that <code>${Wording.here("./holdfast console")}</code> printed when it started. It holds a secret.</p>
@else
<form class="stack" method="post" action="/login">
<input type="hidden" name="token" value="${form.token()}">
<input type="hidden" name="next" value="${form.next()}">
@if(form.way() == LoginMethod.NAME_AND_PASSWORD)
<div class="field">
<label for="name">Name</label>
<input id="name" name="name" value="${form.name()}" autocomplete="username" autocapitalize="none" spellcheck="false" maxlength="60" required autofocus>
</div>
@endif
<div class="field">
<label for="password">Password</label>
<input id="password" name="password" type="password" autocomplete="current-password" maxlength="200" required autofocus="${form.way() == LoginMethod.PASSWORD}">
</div>
@if(form.way() == LoginMethod.NAME_AND_PASSWORD)
<div class="field">
<label for="code">Code</label>
<input id="code" name="code" autocomplete="one-time-code" autocapitalize="none" spellcheck="false" maxlength="40" aria-describedby="code-hint">
<p id="code-hint" class="hint">From your authenticator app, or a recovery code. Leave it empty if you have no second factor.</p>
</div>
@endif
<div class="buttons"><button type="submit" class="primary">Log in</button></div>
</form>
@if(form.way() == LoginMethod.PASSWORD)
<p class="hint">The password is in the file that <code>${Wording.here("./holdfast console")}</code> named when it started.</p>
@else
<p class="hint">A broker checks your password. On a busy host that can take half a minute.</p>
<p class="hint">The administrator makes accounts with <code>${Wording.here("./holdfast security user add")}</code>.</p>
@endif
@endif
</section>
`)
