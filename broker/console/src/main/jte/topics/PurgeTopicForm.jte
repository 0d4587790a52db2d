@import io.tidemark.broker.console.topics.TopicDeletionPages.PurgeTopicForm
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param PurgeTopicForm view
!{String name = view.topic().topic();}
@template.ui.heading(title = "Purge " + name, parent = MenuItem.TOPICS)
@template.ui.form(action = Href.to("topic-purge").with("name", name).with("id", view.topic().id()), button = "Purge topic", cancel = Href.to("topics-deleted"), confirm = name, content = @`
  <p class="note bad">This permanently erases the topic that was deleted at ${Formats.time(view.topic().deletedAtMs())}, with its ${Formats.count(view.topic().partitions(), "partition")}.</p>
  @template.topics.copies(view.copies())
`)
