@import io.tidemark.broker.console.access.QuotaPages.QuotaList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.common.admin.access.QuotaEntities
@import io.tidemark.common.admin.access.QuotaValue
@param QuotaList view
@template.ui.heading(title = "Quotas", actions = @`<a class="button primary change needs-cluster-alter-configs" href="quota-set">Set quota</a>`)
@template.ui.filter(here = view.quotas().here())
<div id="results" class="card table">
  <table>
    <thead><tr><th>For</th><th>Quota</th><th class="number">Limit</th><th aria-label="Actions"></th></tr></thead>
    <tbody>
      @for(var row : view.quotas().rows())
        <tr>
          <td class="name">${Formats.name(QuotaEntities.describe(row.entity()))}</td>
          <td class="mono">${row.key()}</td>
          <td class="number">${QuotaValue.format(row.key(), row.value())}</td>
          <td class="number"><a class="button small change needs-cluster-alter-configs" href="${row.removal().url()}">Remove</a></td>
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(view.quotas(), "quota")
</div>
