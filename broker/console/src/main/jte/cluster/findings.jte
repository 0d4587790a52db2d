@import io.tidemark.common.admin.health.HealthFinding
@import io.tidemark.common.admin.health.Severity
@import io.tidemark.common.admin.text.ConsoleText
@import java.util.List
@param List<HealthFinding> findings
@for(HealthFinding each : findings)
  <p class="note finding ${each.severity() == Severity.OUTAGE ? "bad" : each.severity() == Severity.DEGRADED ? "warn" : ""}">
    <span class="badge">${each.severity()}</span> <strong>${ConsoleText.sanitize(each.problem())}</strong><br>
    ${ConsoleText.sanitize(each.cause())} ${ConsoleText.sanitize(each.remedy())}
  </p>
@endfor
