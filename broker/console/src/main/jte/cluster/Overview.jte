@import io.tidemark.broker.console.cluster.OverviewPages.Overview
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param Overview view
@template.ui.chartScripts()
@template.ui.heading(title = "Overview")
@template.ui.live(id = "brokers", source = Href.to("overview").with("seen", view.own().fingerprint()), everyMs = 500, content = @`
  @template.cluster.ownView(view.own())
  <dl class="stats">
    @for(var broker : view.own().brokers())
      <div><dt>Broker ${broker.id()}</dt><dd>@template.cluster.availability(view.own().isAvailable(broker.id()))</dd></div>
    @endfor
    @template.ui.stat("Replicas", Formats.number(view.own().balance().getPlacementsList().stream().mapToLong(each -> each.getReplicas()).sum()))
    @template.ui.stat("Partitions out of sync", Formats.number(view.own().trouble().getTroubledPartitionCount()))
  </dl>
  @if(view.hasChanged())<span hx-get="overview-health" hx-trigger="load" hx-target="#health" hx-swap="outerHTML" hx-sync="#health:replace"></span>@endif
`)
@template.ui.live(id = "health", source = Href.to("overview-health"), loadsAtOnce = true, content = @`<p class="card muted">Asking all nodes…</p>`)
@template.ui.live(id = "traffic", source = Href.to("overview-traffic"), loadsAtOnce = true, content = @``)
