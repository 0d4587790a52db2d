@import io.tidemark.broker.console.topics.TopicDeletionPages.DeletedTopicList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param DeletedTopicList view
@template.ui.heading(title = "Deleted topics", parent = MenuItem.TOPICS)
@template.ui.filter(here = view.topics().here())
<div id="results" class="card table">
  <table>
    <thead>
      <tr><th>Name and id</th><th class="number">Partitions</th><th class="number">Size on all disks</th><th>Deleted</th><th>Kept until</th><th>Actions</th></tr>
    </thead>
    <tbody>
      @for(var row : view.topics().rows())
        <tr>
          <td class="name">${row.topic()}<br><small class="mono">${row.id()}</small></td>
          <td class="number">${row.partitions()}</td>
          <td class="number">${row.size(Formats::bytes)}</td>
          <td class="wrap">${Formats.time(row.deletedAtMs())}</td>
          <td class="wrap">${Formats.time(row.keptUntilMs())}</td>
          <td>
            <div class="actions">
              <a class="button small change" href="${Href.to("topic-undelete").with("name", row.topic()).with("id", row.id()).url()}">Undelete</a>
              <a class="button small change" href="${Href.to("topic-purge").with("name", row.topic()).with("id", row.id()).url()}">Purge</a>
            </div>
          </td>
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(view.topics(), "deleted topic")
</div>
