@import io.tidemark.broker.console.groups.GroupPages.GroupTable
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import org.apache.kafka.common.GroupState
@param GroupTable view
@if(view.topic().isEmpty())
  @template.ui.heading(title = "Groups")
  @template.ui.filter(here = view.groups().here())
@else
  @template.ui.topicHeading(view.topic(), "Groups")
@endif
<div id="results">
  @for(String each : view.missing())<p class="note warn">${each}</p>@endfor
  <div class="card table">
    <table>
      <thead>
        <tr>
          @template.ui.sortable(view.groups().here(), "Name", "")
          <th>Type</th><th>State</th>
          @template.ui.sortable(view.groups().here(), "Lag", "lag")
          @template.ui.sortable(view.groups().here(), "Behind", "behind")
        </tr>
      </thead>
      <tbody>
        @for(var row : view.groups().rows())
          !{var group = row.group(); var lag = row.lag();}
          <tr>
            <td class="name"><a href="${Href.group(group.groupId()).url()}">${Formats.typeable(group.groupId())}</a></td>
            <td>${group.type().map(Object::toString).orElse("")}</td>
            <td>@template.groups.state(group.groupState().orElse(GroupState.UNKNOWN))</td>
            <td class="number">${lag.text()}</td>
            <td class="number">${lag.behindMs().map(ms -> lag.qualifier() + Formats.duration(ms)).orElse("unknown")}</td>
          </tr>
        @endfor
      </tbody>
    </table>
    @template.ui.pager(view.groups(), "group")
  </div>
</div>
