@import io.tidemark.broker.console.topics.TopicConfigPages
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param TopicConfigPages.TopicConfigList view
@template.ui.topicHeading(view.topic(), "Settings")
<div class="card table">
  <table>
    <thead><tr><th>Key</th><th>Value</th><th>Source</th></tr></thead>
    <tbody>
      @for(var entry : view.entries())
        <tr>
          <td class="name"><a href="${Href.to("topic-config").with("name", view.topic()).with("key", entry.name()).url()}">${entry.name()}</a></td>
          <td class="mono wrap">${entry.value() == null ? "–" : Formats.name(entry.value())}</td>
          <td>@if(TopicConfigPages.isOwn(entry))<span class="badge info">Topic</span>@else<span class="muted">${entry.isDefault() ? "Default" : "Broker"}</span>@endif</td>
        </tr>
      @endfor
    </tbody>
  </table>
</div>
