@import io.tidemark.broker.console.topics.TopicConfigPages
@import io.tidemark.broker.console.web.Href
@param TopicConfigPages.TopicConfigList view
@template.ui.topicHeading(view.topic(), "Settings")
@template.ui.filter(here = view.here(), label = "Filter by name or value", more = @`<input type="hidden" name="name" value="${view.topic()}">`)
<div id="results" class="card table">
  <table class="settings">
    <thead><tr><th>Key</th><th>Value</th><th>Source</th></tr></thead>
    <tbody>
      @for(var entry : view.entries())
        <tr>
          <td class="name"><a href="${Href.to("topic-config").with("name", view.topic()).with("key", entry.name()).url()}">${entry.name()}</a></td>
          <td class="wrap">@template.ui.setting(entry)</td>
          <td>@if(TopicConfigPages.isOwn(entry))<span class="badge info">Topic</span>@else<span class="muted">${entry.isDefault() ? "Default" : "Broker"}</span>@endif</td>
        </tr>
      @endfor
    </tbody>
  </table>
  @if(view.entries().isEmpty())<p class="empty">No settings to show.</p>@endif
</div>
