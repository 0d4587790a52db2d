@import io.tidemark.broker.console.topics.TopicConfigPages
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.SettingText
@param TopicConfigPages.TopicConfigForm view
@template.ui.topicHeading(view.topic(), "Settings")
@template.ui.form(action = Href.to("topic-config").with("name", view.topic()).with("key", view.entry().name()), button = "Save",
    cancel = Href.to("topic-configs").with("name", view.topic()), confirm = view.mayDeleteRecords() ? view.topic() : null, content = @`
  <label>${view.entry().name()}<input class="mono" name="value" value="${view.entry().value()}" autofocus autocomplete="off"><small>${view.entry().documentation()}</small></label>
  @if(!SettingText.of(view.entry()).isEmpty())<p class="muted">Now: ${SettingText.of(view.entry())}</p>@endif
  @if(TopicConfigPages.isOwn(view.entry()))
    <label class="check"><input type="checkbox" name="inherit">Use the default instead${view.inherited().map(each -> " (" + each + ")").orElse("")}</label>
  @endif
  @if(view.mayDeleteRecords())
    <p class="note warn">This setting decides which records are kept. Those that the new value does not keep are deleted permanently.</p>
  @endif
`)
