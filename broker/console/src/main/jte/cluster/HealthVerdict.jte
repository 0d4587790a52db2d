@import io.tidemark.broker.console.cluster.OverviewPages.HealthVerdict
@import io.tidemark.broker.console.web.Href
@import io.tidemark.cli.health.HealthFinding
@param HealthVerdict view
!{var status = view.status(); boolean isWell = HealthFinding.isWell(status.findings());}
@template.ui.live(id = "health", source = Href.to("overview-health"), everyMs = view.againInMs(), content = @`
  <section class="card">
    <h2 class="verdict ${isWell ? "good" : "bad"}">The cluster is ${isWell ? "healthy" : "not healthy"}</h2>
    <dl class="facts">
      <dt>Controllers</dt><dd>${status.controllers()}</dd>
      <dt>Partitions</dt><dd>${status.partitions()}</dd>
      <dt>Cluster id</dt><dd class="mono">${status.cluster().clusterId()}</dd>
    </dl>
    @template.cluster.findings(status.findings())
    @for(String each : status.cluster().unread())<p class="muted">${each}</p>@endfor
  </section>
`)
