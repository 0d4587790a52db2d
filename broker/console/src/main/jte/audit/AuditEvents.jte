@import io.tidemark.broker.console.audit.AuditPages.AuditEvents
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.UserZone
@import io.tidemark.common.admin.audit.EventCategory
@import io.tidemark.common.admin.text.ConsoleText
@param AuditEvents view
!{var answer = view.answer();}
@template.ui.heading(title = "Audit trail")
<form class="card query" action="audit">
  <label>Events<select name="events">
    <option value="">All</option>
    @for(EventCategory each : EventCategory.values())<option value="${each.name()}" selected="${view.parameter("events").equals(each.name())}">${each.label()}</option>@endfor
  </select></label>
  <label>Topic<input name="topic" value="${view.parameter("topic")}"></label>
  <label>Group<input name="group" value="${view.parameter("group")}"></label>
  <label>Subject<input name="subject" value="${view.parameter("subject")}"></label>
  <label>About user<input name="about-user" value="${view.parameter("about-user")}"></label>
  <label>By user<input name="user" value="${view.parameter("user")}"></label>
  <label>Text<input name="text" value="${view.parameter("text")}" placeholder="retention.ms"></label>
  <label><span>Since <small>${UserZone.current().getId()}</small></span><input name="since" value="${view.parameter("since")}" placeholder="30d"></label>
  <label><span>Until <small>${UserZone.current().getId()}</small></span><input name="until" value="${view.parameter("until")}" placeholder="2026-01-31 12:00"></label>
  <div class="toolbar"><button class="primary">Search</button></div>
</form>
@for(String each : answer.gaps())<p class="note warn">${each}</p>@endfor
<div class="card table">
  <table>
    <thead><tr><th>Time</th><th>User</th><th>Action</th><th>Resource</th><th>Details</th></tr></thead>
    <tbody>
      @for(var row : answer.events())
        !{var entry = row.entry();}
        <tr>
          <td class="muted">${Formats.time(row.event().time().toEpochMilli())}</td>
          <td class="name">${Formats.name(entry.actor().user())}<div class="muted">${entry.actor().address()}</div></td>
          <td>${Formats.name(entry.action())}<div class="muted">${row.kind()}@if(entry.count() > 1) × ${Formats.number(entry.count())}@endif <span class="${row.isSuccess() ? "badge" : "badge warn"}">${row.outcome()}</span></div></td>
          <td class="wrap">${Formats.name(entry.resource().toString())}</td>
          <td class="wrap">@for(String each : row.phrases())<div>${ConsoleText.sanitize(each)}</div>@endfor</td>
        </tr>
      @endfor
      <tr><td colspan="5" class="wrap">
        <div class="actions">
          <span>${answer.summary()}</span>
          @if(view.older().isPresent())<a class="button small" href="${view.older().get().url()}">Older</a>@endif
          <a class="button small" href="${view.export().url()}">Export JSON</a>
          <a class="button small" href="${view.export().with("as", "csv").url()}">Export CSV</a>
        </div>
      </td></tr>
    </tbody>
  </table>
</div>
@for(String each : answer.notes())<p class="muted">${each}</p>@endfor
