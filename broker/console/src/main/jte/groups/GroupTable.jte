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
      <thead><tr><th>Name</th><th>Type</th><th>State</th><th class="number">Lag</th><th class="number">Behind</th></tr></thead>
      <tbody>
        @for(var group : view.groups().rows())
          !{var lag = view.lags().get(group.groupId());}
          <tr>
            <td class="name"><a href="${Href.group(group.groupId()).url()}">${Formats.typeable(group.groupId())}</a></td>
            <td>${group.type().map(Object::toString).orElse("")}</td>
            <td>@template.groups.state(group.groupState().orElse(GroupState.UNKNOWN))</td>
            <td class="number">${lag.text()}</td>
            <td class="number">${lag.behindMs().map(Formats::duration).orElse("unknown")}</td>
          </tr>
        @endfor
      </tbody>
    </table>
    @template.ui.pager(view.groups(), "group")
  </div>
</div>
