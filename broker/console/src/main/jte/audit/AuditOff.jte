@import io.tidemark.broker.console.audit.AuditPages.AuditOff
@import io.tidemark.common.admin.audit.AuditTrail
@param AuditOff view
@template.ui.heading(title = "Audit trail")
<p class="note warn">${AuditTrail.OFF}.</p>
