@import io.tidemark.broker.console.access.AclPages
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@import io.tidemark.common.access.AclNames
@param AclPages.AddAclForm view
@template.ui.heading(title = "Add ACLs", parent = MenuItem.ACLS)
@template.ui.form(action = Href.to("acl-add"), button = "Add", cancel = Href.to("acls"), content = @`
  <div class="columns">
    <label>Principal<input name="principal" required autofocus placeholder="User:billing"></label>
    <label>From host<input name="host" required value="*"></label>
    <label>Resource<select name="type">@for(var type : AclPages.TYPES)<option value="${type}">${AclNames.of(type)}</option>@endfor</select></label>
    <label>Permission<select name="permission"><option value="ALLOW">Allow</option><option value="DENY">Deny</option></select></label>
    <label>Name<input name="name" placeholder="* for all"></label>
    <label>Match<select name="pattern"><option value="LITERAL">This name</option><option value="PREFIXED">Names that begin with it</option></select></label>
  </div>
  <div class="toolbar" role="group" aria-label="Operations">
    @for(var operation : AclPages.OPERATIONS)
      <label class="check"><input type="checkbox" name="operation" value="${operation}">${AclNames.of(operation)}</label>
    @endfor
  </div>
  <small>A producer needs Write on its topic. A consumer needs Read on its topic and on its group.</small>
`)
