@import io.tidemark.broker.console.access.AclPages
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@import io.tidemark.common.access.AclNames
@import io.tidemark.common.admin.access.AclList
@param AclPages.RemoveAclForm view
!{var entry = view.acl().entry();}
@template.ui.heading(title = "Remove an ACL", parent = MenuItem.ACLS)
@template.ui.form(action = AclPages.removal(view.acl()), button = "Remove ACL", cancel = Href.to("acls"), confirm = entry.principal(), content = @`
  <p class="note bad">
    This removes the rule to ${AclList.permission(view.acl())} ${Formats.name(entry.principal())} the operation ${AclNames.of(entry.operation())}
    on ${Formats.name(AclList.resource(view.acl().pattern()))}, from host ${Formats.name(entry.host())}. It takes effect at once, also on open connections.
  </p>
`)
