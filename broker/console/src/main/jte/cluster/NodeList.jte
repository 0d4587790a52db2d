@import io.tidemark.broker.console.cluster.OverviewPages.NodeList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.common.admin.health.BrokerCondition
@import io.tidemark.common.admin.health.ObservedQuorum
@param NodeList view
@template.ui.heading(title = "Nodes")
@template.ui.live(id = "nodes", source = Href.to("nodes"), everyMs = 5000, content = @`
  <div class="card table">
    <table>
      <thead><tr><th>Broker</th><th>State</th><th>Address for brokers</th><th>Version</th><th class="number">Uptime</th><th class="needs-cluster-describe-configs" aria-label="Actions"></th></tr></thead>
      <tbody>
        @for(var node : view.cluster().nodes())
          !{var condition = view.diagnosis().brokers().get(node.id()).condition();}
          <tr>
            <td class="name"><a href="${Href.to("explain").with("broker", node.id()).url()}">Broker ${node.id()}</a></td>
            <td><span class="badge ${condition == BrokerCondition.SERVING ? "good" : "bad"}">${condition.toString()}</span> @if(view.cluster().cordoned().contains(node.id()))<span class="badge">cordoned</span>@endif</td>
            <td class="mono">${node.address()}</td>
            <td>${node.status() == null ? "–" : node.status().getVersion()}</td>
            <td class="number">${node.status() == null ? "–" : Formats.duration(node.status().getUptimeMs())}</td>
            <td class="number needs-cluster-describe-configs"><a href="${Href.to("broker-configs").with("broker", node.id()).url()}">Settings</a></td>
          </tr>
        @endfor
      </tbody>
    </table>
  </div>
  <h2>Quorum</h2>
  @if(view.cluster().quorum() instanceof ObservedQuorum.Led quorum)
    <div class="card table">
      <table>
        <thead><tr><th>Controller</th><th>State</th><th>Address</th><th class="number">Records behind</th></tr></thead>
        <tbody>
          @for(var voter : quorum.voters())
            <tr>
              <td class="name">Controller ${voter.id()}</td>
              <td>@if(voter.id() == quorum.leaderId())<span class="badge info">active</span>@elseif(voter.isInContact())<span class="badge good">in contact</span>@else<span class="badge bad">silent</span>@endif</td>
              <td class="mono">${voter.address()}</td>
              <td class="number">${Formats.number(voter.lag())}</td>
            </tr>
          @endfor
        </tbody>
      </table>
    </div>
  @else
    <p class="note bad">${view.cluster().quorum() instanceof ObservedQuorum.Unknown unknown ? "Unknown: " + unknown.reason() : "The controllers have no majority."}</p>
  @endif
  <h2>Disks</h2>
  <div class="card table">
    <table>
      <thead><tr><th>Broker</th><th>Log directory</th><th class="number">Replicas</th><th>Used</th><th class="number">Free</th></tr></thead>
      <tbody>
        @for(var node : view.cluster().nodes())
          @for(var disk : node.directories())
            <tr>
              <td>${node.id()}</td>
              <td class="mono wrap">${disk.path()}</td>
              <td class="number">${Formats.number(disk.replicas().size())}</td>
              @if(disk.failure() != null || disk.totalBytes() < 0)
                <td class="note bad wrap" colspan="2">${disk.failure() == null ? "Unknown" : disk.failure()}</td>
              @else
                <td><progress aria-label="Used" value="${disk.totalBytes() - disk.usableBytes()}" max="${disk.totalBytes()}"></progress></td>
                <td class="number">${Formats.bytes(disk.usableBytes())} of ${Formats.bytes(disk.totalBytes())}</td>
              @endif
            </tr>
          @endfor
        @endfor
      </tbody>
    </table>
  </div>
`)
