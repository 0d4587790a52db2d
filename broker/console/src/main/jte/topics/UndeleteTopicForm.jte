@import io.tidemark.broker.console.topics.TopicDeletionPages.UndeleteTopicForm
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param UndeleteTopicForm view
!{String name = view.topic().topic();}
@template.ui.heading(title = "Undelete " + name, parent = MenuItem.TOPICS)
@template.ui.form(action = Href.to("topic-undelete").with("name", name).with("id", view.topic().id()), button = "Undelete topic", cancel = Href.to("topics-deleted"), content = @`
  <p>The topic returns with the records, settings and groups' offsets that it had at ${Formats.time(view.topic().deletedAtMs())}.</p>
  @if(view.topic().nameTaken())<p class="note bad">Another topic has this name now. Choose another name, or delete that topic first.</p>@endif
  <label><span>Name</span><input name="as" value="${name}" required autocomplete="off" spellcheck="false"></label>
`)
