@import io.tidemark.broker.console.records.RecordListPages.RecordRows
@import io.tidemark.broker.console.web.Href
@param RecordRows rows
@param Href next
<button id="toggle" class="small" hx-get="${(rows.isStopped() ? next : next.with("stopped", "on")).url()}" hx-target="#coverage" hx-swap="outerHTML" hx-sync="#coverage:replace">${rows.isStopped() ? "Continue" : "Stop"}</button>
