@import io.tidemark.broker.console.access.AclPages
@import io.tidemark.broker.console.access.UserPages.UserList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param UserList view
@template.ui.heading(title = "Users", actions = @`<a class="button primary change needs-cluster-alter" href="user-add">Add user</a>`)
@template.ui.filter(here = view.users().here())
<div id="results" class="card table">
  <table>
    <thead><tr><th>Name</th><th>Mechanisms</th><th aria-label="Actions"></th></tr></thead>
    <tbody>
      @for(var user : view.users().rows())
        <tr>
          <td class="name">${Formats.name(user.name())}</td>
          <td>@for(var each : user.credentialInfos())<span class="badge">${each.mechanism().mechanismName()}</span> @endfor</td>
          <td class="number">
            <a class="button small" href="${AclPages.rightsOf("User:" + user.name()).url()}">Rights</a>
            <a class="button small change needs-cluster-alter" href="${Href.to("user-password").with("name", user.name()).url()}">Set password</a>
            <a class="button small change needs-cluster-alter" href="${Href.to("user-remove").with("name", user.name()).url()}">Remove</a>
          </td>
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(view.users(), "user")
</div>
<p class="muted">These are the users of SCRAM. Those of PLAIN, tokens and certificates are not stored in the cluster.</p>
