@import io.tidemark.broker.console.topics.TopicConfigPages
@import io.tidemark.broker.console.web.Href
@import io.tidemark.common.admin.configs.SettingText
@param TopicConfigPages.TopicConfigForm view
@template.ui.topicHeading(view.topic(), "Settings")
@template.ui.form(action = Href.to("topic-config").with("name", view.topic()).with("key", view.entry().name()), button = "Save",
    cancel = Href.to("topic-configs").with("name", view.topic()), confirm = view.effect().keepsLess() ? view.topic() : null, content = @`
  <label>${view.entry().name()}<input class="mono" name="value" value="${view.value()}" autofocus autocomplete="off"><small>${view.entry().documentation()}</small></label>
  @if(!SettingText.of(view.entry()).isEmpty())<p class="muted">Now: ${SettingText.of(view.entry())}</p>@endif
  @if(TopicConfigPages.isOwn(view.entry()))
    <label class="check"><input type="checkbox" name="inherit" checked="${view.inherits()}">Use the default instead${view.inherited().map(each -> " (" + each + ")").orElse("")}</label>
  @endif
  @if(view.effect().keepsLess())
    <p class="note ${view.effect().losesData() ? "bad" : "warn"}" data-preview role="alert">
      ${view.effect().summary()}. Nothing has been changed yet@if(view.effect().losesData()), and deleted records cannot be brought back@endif.
      <input type="hidden" name="previewed" value="${view.previewed()}">
    </p>
  @endif
`)
