@import io.tidemark.broker.console.access.UserPages.PasswordForm
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param PasswordForm view
@template.ui.heading(title = "Set the password of " + view.user(), parent = MenuItem.USERS)
@template.ui.form(action = Href.to("user-password").with("name", view.user()), button = "Replace password", cancel = Href.to("users"), confirm = view.user(), content = @`
  <p class="note warn">Clients with the old password cannot connect again. Their open connections stay.</p>
  @template.access.password()
`)
