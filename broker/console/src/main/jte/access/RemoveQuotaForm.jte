@import io.tidemark.broker.console.access.QuotaPages.RemoveQuotaForm
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param RemoveQuotaForm view
@template.ui.heading(title = "Remove a quota", parent = MenuItem.QUOTAS)
@template.ui.form(action = view.action(), button = "Remove quota", cancel = Href.to("quotas"), confirm = view.entity(), content = @`
  <p class="note warn">This removes <code>${Formats.name(view.key())}</code> of ${Formats.name(view.entity())}. A more general quota applies then, if there is one.</p>
`)
