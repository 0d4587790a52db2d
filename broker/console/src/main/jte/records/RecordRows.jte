@import io.tidemark.broker.console.records.RecordListPages.RecordRows
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param RecordRows view
!{Href next = view.at("records-more").with("shown", view.shown());}
@template.records.rows(view)
<tbody id="coverage" hx-get="${view.isRunning() ? next.url() : null}" hx-trigger="load delay:${view.obstacles().isEmpty() ? 0 : 1000}ms" hx-swap="outerHTML" hx-sync="this:drop">
  <tr><td colspan="5">
    @if(view.isRunning() || view.isStopped())<progress aria-label="Covered" value="${view.cursor().covered()}" max="${view.cursor().covered() + view.cursor().left()}"></progress>@endif
    @for(String obstacle : view.obstacles())<p class="note warn">${obstacle}</p>@endfor
    <p class="note bad failure" role="alert" hidden></p>
    <div class="actions">
      <details>
        <summary>${Formats.count(view.shown(), "record")}. ${view.cursor().summary()}</summary>
        @for(var span : view.cursor().spans())<div>${span.text()}</div>@endfor
      </details>
      @if(!view.isRunning())
        <a class="button small" href="${view.at("records-export").url()}">Export JSON</a>
        <a class="button small" href="${view.at("records-export").with("as", "csv").url()}">Export CSV</a>
        @if(view.cursor().left() > 0)
          !{Href part = view.at("records-export").with("covered", "on");}
          <span class="muted">or only the pages so far, as <a href="${part.url()}">JSON</a> or <a href="${part.with("as", "csv").url()}">CSV</a></span>
        @endif
      @endif
      @if(view.isRunning() || view.isStopped())
        @template.records.toggle(view, next)
      @elseif(view.cursor().left() > 0)
        <a class="button small" href="${view.at("records").url()}">Next</a>
      @endif
    </div>
  </td></tr>
</tbody>
