@import io.tidemark.broker.console.topics.TopicDeletionPages.DeleteTopicForm
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@import io.tidemark.common.id.RegistryTopic
@param DeleteTopicForm view
!{String name = view.topic().name();}
@template.ui.heading(title = "Delete " + name, parent = MenuItem.TOPICS)
@template.ui.form(action = Href.to("topic-delete").with("name", name).with("id", view.topic().topicId()), button = "Delete topic", cancel = Href.topic(name), confirm = name, content = @`
  <p class="note bad">
    This ${view.keptMs() == 0 ? "permanently " : ""}deletes ${Formats.count(view.topic().partitions().size(), "partition")} with ${Formats.count(view.totals().offsets(), "offset")}:
    ${Formats.bytes(view.totals().localBytes())} on the leaders' disks, and ${Formats.bytes(view.totals().remoteBytes())} in remote storage.
    @if(view.totals().unknownPartitions() > 0)These figures lack ${Formats.count(view.totals().unknownPartitions(), "unavailable partition")}.@endif
    @if(name.equals(RegistryTopic.NAME))The schema registry loses all schemas.@endif
    @if(view.topic().isInternal())The cluster keeps the state of its groups or transactions in this topic.@endif
  </p>
  @for(String each : view.scheduleWarnings())<p class="note bad">${each}</p>@endfor
  <p>See <a href="${Href.to("topic-clients").with("name", name).url()}">who uses it</a> first.</p>
  @for(String each : view.forecast().earlyPurges())<p class="note bad">${each}</p>@endfor
  @for(String each : view.forecast().displaced())<p class="note bad">${each}</p>@endfor
  @if(view.keptMs() > 0)
    @if(view.forecast().earlyPurges().isEmpty())<p>It can be undeleted for up to ${Formats.duration(view.keptMs())}.</p>@endif
    <label class="check"><input type="checkbox" name="purge">Purge it now, which erases it permanently</label>
  @endif
  @template.topics.copies(view.forecast().remainingCopies())
`)
