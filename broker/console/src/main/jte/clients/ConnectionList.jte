@import io.tidemark.broker.console.clients.ClientPages.ConnectionList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Paged
@param ConnectionList view
!{var here = view.connections().here(); var failures = view.all().failures();}
@template.ui.heading(title = "Clients")
@template.ui.filter(here = here, label = "Filter by user, address, id or library", more = @`
  <label class="check"><input type="checkbox" name="internal" checked="${here.parameters().containsKey("internal")}">Brokers and consoles</label>
`)
<div id="results">
  @template.ui.live(id = "clients", source = here, everyMs = 3000, content = @`
    @for(String each : view.all().omissions())<p class="note warn">${each}</p>@endfor
    <div class="card table">
      <table class="grouped">
        <thead><tr><th>Client</th><th>User</th><th>Broker</th><th class="number">Age</th><th class="number">Requests/s</th><th class="number">In/s</th><th class="number">Out/s</th></tr></thead>
        @for(var each : view.connections().rows())
          <tbody>
            <tr>
              <td class="name">${Formats.name(each.clientId())}<br><small>${Formats.name(each.software())}</small></td>
              <td class="wrap">${Formats.name(each.user())}<br><small>${each.address()}, port ${each.port()}</small></td>
              <td>${each.broker()}<br><small>${each.listener()}</small></td>
              <td class="number">${each.closed() ? "closed" : Formats.duration(each.ageMs())}</td>
              <td class="number">${Formats.number(each.requestsPerSecond())}</td>
              <td class="number">${Formats.bytes(each.bytesInPerSecond())}</td>
              <td class="number">${Formats.bytes(each.bytesOutPerSecond())}</td>
            </tr>
            @for(String problem : each.problems())<tr><td class="note warn wrap" colspan="7">${Formats.name(problem)}</td></tr>@endfor
          </tbody>
        @endfor
      </table>
      @template.ui.pager(view.connections(), "connection")
    </div>
    @if(!failures.isEmpty())
      <h2>The last failed logins and handshakes</h2>
      <div class="card table">
        <table>
          <thead><tr><th>When</th><th>Address</th><th>Broker</th><th>Reason</th></tr></thead>
          <tbody>
            @for(var each : failures.stream().limit(Paged.ROWS).toList())
              <tr><td>${Formats.duration(each.failedAgoMs())} ago</td><td>${each.address()}</td><td>${each.broker()}</td><td class="wrap">${each.reason()}</td></tr>
            @endfor
          </tbody>
        </table>
      </div>
    @endif
  `)
</div>
