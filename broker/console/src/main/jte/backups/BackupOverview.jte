@import io.tidemark.broker.console.backups.BackupPages.BackupOverview
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.common.admin.text.ConsoleText
@param BackupOverview view
!{var status = view.status(); boolean hasPoint = !status.getNewestPoint().isEmpty();}
@template.ui.heading(title = "Backups", actions = @`
  <form class="change needs-cluster-alter" method="post" action="backup-create" hx-post="backup-create" hx-target="#outcome" hx-sync="this:drop"><button class="primary">Make a point now</button></form>
`)
<%-- The answer to the button is out of date once there is a new point. --%>
<div id="outcome" hx-swap-oob="${view.hasNewPoint() ? "innerHTML" : null}"></div>
@template.ui.live(id = "findings", source = Href.to("backups-health"), loadsAtOnce = true, content = @``)
@template.ui.live(id = "backup", source = Href.to("backups").with("seen", status.getNewestPoint()), content = @`
  <dl class="stats">
    @template.ui.stat("Newest point's age", hasPoint ? Formats.duration(status.getNewestAgeMs()) : "none yet")
    @template.ui.stat("Schedule", status.getIntervalMs() > 0 ? "every " + Formats.duration(status.getIntervalMs()) : "on request")
    @template.ui.stat("Retention", status.getRetentionMs() < 0 ? "unlimited" : Formats.duration(status.getRetentionMs()))
    @template.ui.stat("Unfinished restores", Formats.count(status.getRestoringTopicCount(), "topic"))
  </dl>
  <dl class="card facts">
    @if(hasPoint)
      <dt>Newest point</dt>
      <dd><a class="mono" href="${Href.to("backup-point").with("point", status.getNewestPoint()).url()}">${status.getNewestPoint()}</a> of ${Formats.time(status.getNewestTimeMs())}</dd>
    @endif
    @if(status.hasRunning())
      !{var running = status.getRunning();}
      <dt>Running</dt>
      <dd>
        ${Formats.name(running.getPhase())}@if(running.getDoneBytes() + running.getTotalBytes() > 0): ${Formats.bytes(running.getDoneBytes())}@endif
        @if(running.getTotalBytes() > 0)of ${Formats.bytes(running.getTotalBytes())}<progress aria-label="Progress" value="${running.getDoneBytes()}" max="${running.getTotalBytes()}"></progress>@endif
      </dd>
    @endif
    @if(!status.getProblem().isEmpty())<dt>Problem</dt><dd class="bad toned">${ConsoleText.sanitize(status.getProblem())}</dd>@endif
    <dt>Store</dt><dd><span class="mono">${ConsoleText.sanitize(status.getUrl())}</span>, written by broker ${status.getCoordinatorId()}</dd>
    <dt>Secrets</dt><dd>@if(status.getStoresSecrets())<span>Encrypted</span>@else<span>Left out. Set <code>backup.passphrase</code> to save users and mirrors.</span>@endif</dd>
  </dl>
  @if(view.hasNewPoint())<span hx-get="backup-points?recent=on" hx-trigger="load" hx-target="#points" hx-select="#points" hx-swap="outerHTML"></span>@endif
`)
<h2>Restore points</h2>
<%-- Loads by itself, so that a store that hangs does not hide the status. It asks until it is replaced. --%>
<div id="points" hx-get="backup-points?recent=on" hx-trigger="load, every 5s" hx-sync="this:drop" hx-select="#points" hx-swap="outerHTML"><p class="card muted waiting">Asking the store…</p></div>
