@import io.tidemark.broker.console.schedules.SchedulePages.ScheduleTab
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param ScheduleTab view
!{var overview = view.overview();}
@template.ui.topicHeading(overview.topic(), "Schedules")
@template.ui.filter(here = view.here(), label = "Find by id", more = @`<input type="hidden" name="name" value="${overview.topic()}">`)
<div id="results">
  @template.ui.live(id = "schedules", source = view.here(), everyMs = 3000, content = @`
    @if(!view.isSearch())
      <dl class="stats">
        @template.ui.stat("Pending", Formats.number(overview.pending()))
        @template.ui.stat("Held", Formats.number(overview.held()))
      </dl>
    @endif
    @for(String each : overview.warnings())<p class="note warn">${each}</p>@endfor
    @if(!overview.earliest().isEmpty())
      <div class="card table">
        <table>
          <thead><tr><th>Id</th><th>Due</th><th>Target</th><th>Key</th><th>Value</th><th class="number">Size</th><th class="change needs-topic-write">Actions</th></tr></thead>
          <tbody>
            @for(var row : overview.earliest())
              <tr>
                <td class="name">${Formats.name(row.idText())}</td>
                <td class="wrap">${Formats.time(row.dueMs())}<br><small>@if(row.dueMs() > view.nowMs())in ${Formats.duration(row.dueMs() - view.nowMs())}@else${Formats.duration(view.nowMs() - row.dueMs())} ago@endif</small></td>
                <td class="wrap">${row.targetText()}@if(row.heldBecause().isPresent()) <span class="badge warn">Held</span><br><small>${Formats.name(row.heldBecause().get())}</small>@endif</td>
                !{var content = view.contents().get(row);}
                <td class="mono wrap">@if(content != null)@template.records.cell(content.key())@endif</td>
                <td class="mono wrap">@if(content != null)@template.records.cell(content.value())@endif</td>
                <td class="number">@if(content != null)<a href="${content.at("record").url()}">${Formats.bytes(row.valueBytes())}</a>@else${Formats.bytes(row.valueBytes())}@endif</td>
                <td class="change needs-topic-write"><a class="button small" href="${Href.to("topic-schedule-cancel").with("name", overview.topic()).with("id", row.idInBase64()).url()}">Cancel</a></td>
              </tr>
            @endfor
          </tbody>
        </table>
      </div>
      @if(view.contents().isEmpty())<p class="muted">The keys and values could not be read. That needs Read on ${overview.topic()}.</p>@endif
      @if(!view.isSearch() && overview.pending() > overview.earliest().size())<p class="muted">These are the earliest ${overview.earliest().size()}.</p>@endif
    @elseif(overview.unanswered().isEmpty())
      <p class="muted">${view.isSearch() ? "No pending schedule has this id." : overview.pending() > 0 ? "None of them is for a topic that you may read or write." : "No schedule is pending."}</p>
    @endif
  `)
</div>
