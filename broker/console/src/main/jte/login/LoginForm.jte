@import io.tidemark.broker.console.login.LoginForm
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param LoginForm view
@template.ui.document(title = "Log in", content = @`
<main class="login">
  <form class="card form" method="post" action="${Href.to("login").with("next", view.next()).url()}">
    <h1><img src="assets/logo.svg" alt="" width="36" height="36">Tidemark</h1>
    @if(!view.failure().isEmpty())<p class="note bad" role="alert">${Formats.name(view.failure())}</p>@endif
    @if(view.takesPasswords())
      <label>User<input name="user" required autofocus autocomplete="username" autocapitalize="none"></label>
      <label>Password<input name="password" type="password" required autocomplete="current-password"></label>
      <button class="primary">Log in</button>
    @endif
    @if(view.hasProvider())
      <a class="button" href="${Href.to("login-oidc").with("next", view.next()).url()}">Use single sign-on</a>
    @elseif(!view.takesPasswords())
      <p>This cluster takes only tokens. A login in the browser needs the settings <code>console.oidc.*</code>.</p>
    @endif
  </form>
</main>
`)
