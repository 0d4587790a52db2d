@import io.tidemark.broker.console.cluster.BrokerConfigList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.MenuItem
@import io.tidemark.common.admin.text.ConsoleText
@param BrokerConfigList view
@template.ui.heading(title = "Settings of broker " + view.broker(), parent = MenuItem.NODES)
@template.ui.filter(here = view.entries().here())
<div id="results" class="card table">
  <table>
    <thead><tr><th>Key</th><th>Value</th><th>Source</th></tr></thead>
    <tbody>
      @for(var entry : view.entries().rows())
        <tr>
          <td class="name">${Formats.name(entry.name())}</td>
          <td class="mono wrap">@if(entry.isSensitive())<span class="badge">hidden</span>@else${entry.value() == null ? "–" : ConsoleText.escape(entry.value())}@endif</td>
          <td>@if(entry.isDefault())<span class="muted">Default</span>@else<span class="badge info">${BrokerConfigList.source(entry)}</span>@endif</td>
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(view.entries(), "setting")
</div>
