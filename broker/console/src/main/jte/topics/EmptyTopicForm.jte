@import io.tidemark.broker.console.topics.TopicDeletionPages.EmptyTopicForm
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param EmptyTopicForm view
!{String name = view.topic().name();}
@template.ui.heading(title = "Empty " + name, parent = MenuItem.TOPICS)
@template.ui.form(action = Href.to("topic-empty").with("name", name).with("id", view.topic().topicId()), button = "Delete records", cancel = Href.topic(name), confirm = name, content = @`
  <input type="hidden" name="ends" value="${view.ends()}">
  <p class="note bad">This permanently deletes ${view.total()} in ${Formats.count(view.deletions().size(), "partition")}, also those that no group has read.</p>
  <p>The topic, its settings and the offsets of <a href="${Href.to("topic-groups").with("name", name).url()}">its groups</a> stay. So do the records that arrive after this page was loaded.</p>
  @template.topics.copies(view.copies())
`)
