@import io.tidemark.broker.console.groups.GroupDetails
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@import io.tidemark.broker.console.web.Paged
@import io.tidemark.broker.console.web.Replies
@import io.tidemark.common.admin.groups.RecordsInFlight
@param GroupDetails view
!{var group = view.membership();}
@template.ui.chartScripts()
@template.ui.heading(title = view.name(), parent = MenuItem.GROUPS, actions = @`
  <a class="button needs-cluster-describe" href="${Href.to("explain").with("group", view.name()).url()}">Explain</a>
  @if(group.isShareGroup())<a class="button needs-group-describe-configs" href="${Href.to("group-letters").with("name", view.name()).url()}">Dead letters</a>@endif
  <a class="button change needs-group-read" href="${Href.to("group-reset").with("name", view.name()).url()}">Reset</a>
  <a class="button change needs-group-delete" href="${Href.to("group-delete").with("name", view.name()).url()}">Delete</a>
`)
@template.ui.live(id = "group", source = view.positions().here().with("trend", view.trend().encode()), content = @`
  <dl class="stats">
    <div><dt>${group.type().toString()} group</dt><dd>@template.groups.state(group.state())</dd></div>
    @template.ui.stat("Members", Formats.number(group.members().size()))
    @template.ui.stat("Lag", view.lag().text())
    @template.ui.stat("Behind", view.lag().behindMs().map(ms -> view.lag().qualifier() + Formats.duration(ms)).orElse("unknown"))
    @template.ui.stat("Trend", view.trend().text())
    @if(group.isShareGroup())@template.ui.stat("In flight", Formats.number(view.inFlight().acquired()))@endif
  </dl>
  @for(String each : view.missing())<p class="note warn">${each}</p>@endfor
  @if(view.lag().uncommittedLag() > 0)<p class="note info">Where the group has committed no offset, its lag counts from the start of the log.</p>@endif
  @if(view.inFlight().problem() != null)<p class="note warn">${view.inFlight().problem()}</p>@endif
  <div class="card table">
    <table>
      <thead><tr><th>Topic</th><th class="number">Partition</th><th class="number">Offset</th><th class="number">End</th><th class="number">Lag</th><th class="number">Behind</th><th>Read by</th><th class="change needs-group-read" aria-label="Actions"></th></tr></thead>
      <tbody>
        @for(var each : view.positions().rows())
          !{var id = each.partition(); var inFlight = view.inFlight().partitions().get(id);}
          <tr>
            <td class="name"><a href="${Href.topic(id.topic()).url()}">${id.topic()}</a></td>
            <td class="number">${id.partition()}</td>
            <td class="number"><a href="${Href.to("records").with("topic", id.topic()).with("partition", id.partition()).with("from", each.offset()).url()}">${each.isStored() ? Formats.number(each.offset()) : "none"}</a></td>
            <td class="number">${each.end().map(Formats::number).orElse("unknown")}</td>
            <td class="number">${each.qualifier()}${each.lag().map(Formats::number).orElse("unknown")}</td>
            <td class="number">${each.behindMs().map(ms -> each.qualifier() + Formats.duration(ms)).orElse("unknown")}</td>
            <td class="wrap">
              ${Formats.name(group.readersOf(id))}
              @if(inFlight != null && inFlight.getAcquired() + inFlight.getBackingOff() > 0)
                <br><small>${inFlight.getAcquired()} in flight for up to ${Formats.duration(inFlight.getOldestAcquisitionMs())}, ${inFlight.getBackingOff()} backing off, delivered up to ${Formats.count(RecordsInFlight.mostDeliveries(inFlight), "time")}</small>
              @endif
            </td>
            <td class="number change needs-group-read"><a aria-label="Reset ${id.toString()}" href="${Href.to("group-reset").with("name", view.name()).with("topic", id.topic()).with("partition", id.partition()).url()}">Reset</a></td>
          </tr>
        @endfor
      </tbody>
    </table>
    @template.ui.pager(view.positions(), "partition")
  </div>
  <div class="columns">
    ${Replies.content(view.trend().chart())}
    <section class="card">
      <h2>Recent rebalances</h2>
      <dl>@for(var each : view.rebalances())<dt>${Formats.time(each.getAtMs())}</dt><dd>${Formats.name(each.getCause())}</dd>@else<dd class="empty">The coordinator remembers none.</dd>@endfor</dl>
    </section>
  </div>
  @if(!group.members().isEmpty())
    <div class="card table">
      <table>
        <thead><tr><th>Client</th><th>Host</th><th>Member</th><th class="number">Partitions</th></tr></thead>
        <tbody>
          @for(var member : group.members().stream().limit(Paged.ROWS).toList())
            <tr>
              <td class="name">${Formats.name(member.clientId())}</td>
              <td>${member.host().replace("/", "")}</td>
              <td class="mono wrap">${Formats.name(member.id())}</td>
              <td class="number">${member.partitions().size()}</td>
            </tr>
          @endfor
        </tbody>
      </table>
      @if(group.members().size() > Paged.ROWS)<p class="pager"><code>tidemark groups describe</code> has all members.</p>@endif
    </div>
  @endif
`)
