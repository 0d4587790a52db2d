@import io.tidemark.broker.console.backups.PointPages.PointList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param PointList view
@template.ui.heading(title = "Restore points", parent = MenuItem.BACKUPS)
<div id="points">
  @for(String each : view.notes())<p class="note warn">${each}</p>@endfor
  <div class="card table">
    <table>
      <thead><tr><th>Point</th><th>Time</th><th class="number">Topics</th><th class="number">Partitions</th><th class="number">Size</th><th class="number">Uploaded</th></tr></thead>
      <tbody>
        @for(var point : view.points().rows())
          <tr>
            <td class="name"><a class="mono" href="${Href.to("backup-point").with("point", point.getName()).url()}">${Formats.name(point.getName())}</a>@if(view.isForeign(point)) <span class="badge">another history</span>@endif</td>
            <td>${Formats.time(point.getTimeMs())}</td>
            <td class="number">${Formats.number(point.getTopicCount())}</td>
            <td class="number">${Formats.number(point.getPartitionCount())}</td>
            <td class="number">${Formats.bytes(point.getBytes())}</td>
            <td class="number">${Formats.bytes(point.getUploadedBytes())}</td>
          </tr>
        @endfor
      </tbody>
    </table>
    @if(view.hasMore())
      <nav class="pager" aria-label="Pages"><span>The newest points</span><a class="button small" href="backup-points">Show all</a></nav>
    @else
      @template.ui.pager(view.points(), "restore point")
    @endif
  </div>
</div>
