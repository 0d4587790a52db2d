@import io.tidemark.broker.console.clients.ClientPages.TopicClientList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.common.admin.cluster.ClusterClients
@param TopicClientList view
@template.ui.topicHeading(view.topic(), "Clients")
@template.ui.live(id = "clients", source = view.clients().here(), everyMs = 3000, content = @`
  @for(String each : view.all().omissions())<p class="note warn">${each}</p>@endfor
  <div class="card table">
    <table>
      <thead><tr><th>Client</th><th>User</th><th class="number">Last wrote</th><th class="number">Last read</th></tr></thead>
      <tbody>
        @for(var each : view.clients().rows())
          <tr>
            <td class="name">${Formats.name(each.clientId())}<br><small>${Formats.name(each.software())}</small></td>
            <td class="wrap">${Formats.name(each.user())}<br><small>${each.address()}</small></td>
            <td class="number">${each.wroteAgoMs().map(ClusterClients::ago).orElse("–")}</td>
            <td class="number">${each.readAgoMs().map(ClusterClients::ago).orElse("–")}</td>
          </tr>
        @endfor
      </tbody>
    </table>
    @template.ui.pager(view.clients(), "client")
  </div>
  <p class="muted">${view.all().memory()}.</p>
`)
