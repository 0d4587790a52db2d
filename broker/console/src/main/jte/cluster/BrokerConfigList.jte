@import io.tidemark.broker.console.cluster.BrokerConfigList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.MenuItem
@param BrokerConfigList view
@template.ui.heading(title = "Settings of broker " + view.broker(), parent = MenuItem.NODES)
@template.ui.filter(here = view.entries().here(), label = "Filter by name or value")
<div id="results" class="card table">
  <table class="settings">
    <thead><tr><th>Key</th><th>Value</th><th>Source</th></tr></thead>
    <tbody>
      @for(var entry : view.entries().rows())
        <tr>
          <td class="name">${Formats.name(entry.name())}</td>
          <td class="wrap">@template.ui.setting(entry)</td>
          <td>@if(entry.isDefault())<span class="muted">Default</span>@else<span class="badge info">${BrokerConfigList.source(entry)}</span>@endif</td>
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(view.entries(), "setting")
</div>
