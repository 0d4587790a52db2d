@import io.tidemark.broker.console.topics.TopicPages.CreateTopicForm
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param CreateTopicForm view
@template.ui.heading(title = "Create topic", parent = MenuItem.TOPICS)
@template.ui.form(action = Href.to("topic-create"), button = "Create", cancel = Href.to("topics"), content = @`
  <label>Name<input name="name" required autofocus autocomplete="off"></label>
  <div class="columns">
    <label>Partitions<input name="partitions" inputmode="numeric" placeholder="The cluster's default"></label>
    <label>Replicas<input name="replicas" inputmode="numeric" placeholder="The cluster's default"></label>
  </div>
  <label>Settings<textarea name="configs" rows="4" placeholder="cleanup.policy=compact"></textarea><small>One key=value on each line.</small></label>
`)
