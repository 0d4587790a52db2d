@import io.tidemark.broker.console.topics.TopicPages.AddPartitionsForm
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param AddPartitionsForm view
!{String name = view.topic().name();}
@template.ui.heading(title = "Add partitions to " + name, parent = MenuItem.TOPICS)
@template.ui.form(action = Href.to("topic-grow").with("name", name), button = "Add partitions", cancel = Href.topic(name), confirm = name, content = @`
  <p class="note warn">Partitions cannot be removed again. New records of a key may go to another partition than its earlier ones.</p>
  <label>Partitions in all<input name="partitions" inputmode="numeric" required autofocus><small>It has ${view.topic().partitions().size()} now.</small></label>
`)
