@import io.tidemark.broker.console.cluster.OverviewPages.HealthVerdict
@import io.tidemark.broker.console.web.Href
@import io.tidemark.common.admin.health.HealthFinding
@param HealthVerdict view
!{boolean isWell = HealthFinding.isWell(view.findings());}
@template.ui.live(id = "health", source = Href.to("overview-health"), everyMs = view.againInMs(), content = @`
  <section class="card">
    <h2 class="verdict ${isWell ? "good" : "bad"}">The cluster is ${isWell ? "healthy" : "not healthy"}</h2>
    <dl class="facts">
      <dt>Controllers</dt><dd>${view.diagnosis().controllerSummary()}</dd>
      <dt>Partitions</dt><dd>${view.diagnosis().partitionSummary()}</dd>
      <dt>Cluster id</dt><dd class="mono">${view.cluster().clusterId()}</dd>
    </dl>
    @template.cluster.findings(view.findings())
    @for(String each : view.cluster().unread())<p class="muted">${each}</p>@endfor
  </section>
`)
