@import io.tidemark.broker.console.access.UserPages.AddUserForm
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param AddUserForm view
@template.ui.heading(title = "Add user", parent = MenuItem.USERS)
@template.ui.form(action = Href.to("user-add"), button = "Add", cancel = Href.to("users"), content = @`
  <label>Name<input name="name" required autofocus autocomplete="off"></label>
  @template.access.password()
`)
