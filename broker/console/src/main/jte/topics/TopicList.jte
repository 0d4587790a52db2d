@import io.tidemark.broker.console.topics.TopicPages.TopicList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param TopicList view
@template.ui.heading(title = "Topics", actions = @`<a class="button" href="topics-deleted">Deleted topics</a> <a class="button primary change needs-topic-create" href="topic-create">Create topic</a>`)
@template.ui.filter(here = view.topics().here(), more = @`
  <label class="check"><input type="checkbox" name="internal" checked="${view.withInternal()}">Internal topics</label>
`)
<div id="results" class="card table">
  @template.topics.hidden(view.hidden())
  <table>
    <thead>
      !{Href here = view.topics().here();}
      <tr>
        @template.ui.sortable(here, "Name", "")
        <th>State</th>
        @template.ui.sortable(here, "Partitions", "partitions")
        <th class="number">Replicas</th>
        @template.ui.sortable(here, "Offsets", "offsets")
        @template.ui.sortable(here, "Local size", "size")
        @template.ui.sortable(here, "Remote size", "remote")
      </tr>
    </thead>
    <tbody>
      @for(var row : view.topics().rows())
        !{String atLeast = row.totals().unknownPartitions() > 0 ? "at least " : "";}
        <tr>
          <td class="name"><a href="${Href.topic(row.summary().topic()).url()}">${row.summary().topic()}</a></td>
          <td>@template.topics.health(row.summary())</td>
          <td class="number">${row.summary().partitions()}</td>
          <td class="number">${row.summary().replicas()}</td>
          <td class="number">${atLeast}${Formats.number(row.totals().offsets())}</td>
          <td class="number">${atLeast}${Formats.bytes(row.totals().localBytes())}</td>
          <td class="number">${row.totals().remoteBytes() == 0 ? "–" : atLeast + Formats.bytes(row.totals().remoteBytes())}</td>
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(view.topics(), "topic")
</div>
