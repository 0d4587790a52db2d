@import io.tidemark.broker.console.access.UserPages.RemoveUserForm
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param RemoveUserForm view
@template.ui.heading(title = "Remove " + view.user(), parent = MenuItem.USERS)
@template.ui.form(action = Href.to("user-remove").with("name", view.user()), button = "Remove user", cancel = Href.to("users"), confirm = view.user(), content = @`
  <p class="note bad">The user is disconnected, and cannot log in again. The ACLs stay, and a new user of this name would get them.</p>
`)
