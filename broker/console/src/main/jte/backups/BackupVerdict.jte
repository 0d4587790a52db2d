@import io.tidemark.broker.console.backups.BackupPages.BackupVerdict
@import io.tidemark.broker.console.web.Href
@param BackupVerdict view
@template.ui.live(id = "findings", source = Href.to("backups-health"), everyMs = view.againInMs(), content = @`
  <div class="warn">@template.cluster.findings(view.findings())</div>
`)
