@import io.tidemark.broker.console.access.AclPages
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.common.access.AclNames
@import io.tidemark.common.admin.access.AclList
@import io.tidemark.common.admin.text.ConsoleText
@param AclPages.AclTable view
@template.ui.heading(title = "ACLs", actions = @`@if(view.hasAuthorizer())<a class="button primary change needs-cluster-alter" href="acl-add">Add ACLs</a>@endif`)
@if(!view.hasAuthorizer())<p class="note warn">This cluster has no <code>authorizer.class.name</code>, so every client may do everything.</p>@endif
@if(!view.principal().isEmpty())<p>These ACLs apply to <b>${Formats.name(view.principal())}</b>. Super users need none. <a href="acls">Show all ACLs</a></p>@endif
@for(String warning : view.warnings())<p class="note warn">${ConsoleText.sanitize(warning)}</p>@endfor
@template.ui.filter(here = view.acls().here(), label = "Filter by principal or resource", more = @`
  @if(!view.principal().isEmpty())<input type="hidden" name="principal" value="${view.principal()}">@endif
`)
<div id="results" class="card table">
  <table>
    <thead><tr><th>Principal</th><th>Permission</th><th>Operation</th><th>Resource</th><th>From host</th><th aria-label="Actions"></th></tr></thead>
    <tbody>
      @for(var acl : view.acls().rows())
        <tr>
          <td class="name">${Formats.name(acl.entry().principal())}</td>
          <td><span class="badge ${AclList.permission(acl).equals("deny") ? "bad" : "good"}">${AclList.permission(acl)}</span></td>
          <td>${AclNames.of(acl.entry().operation())}</td>
          <td class="wrap">${Formats.name(AclList.resource(acl.pattern()))}</td>
          <td class="mono">${Formats.name(acl.entry().host())}</td>
          <td class="number">@if(view.isShared(acl))<span class="muted">for all users</span>@else<a class="button small change needs-cluster-alter" href="${AclPages.removal(acl).url()}">Remove</a>@endif</td>
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(view.acls(), "ACL")
</div>
