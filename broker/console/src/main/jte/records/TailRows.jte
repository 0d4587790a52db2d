@import io.tidemark.broker.console.records.RecordListPages.TailRows
@import io.tidemark.broker.console.web.Href
@param TailRows view
!{Href next = view.rows().at("records-more");}
<tbody id="coverage" class="live" hx-get="${view.rows().isStopped() ? null : next.url()}" hx-trigger="every 1s" hx-swap="outerHTML" hx-sync="this:drop">
  <tr><td colspan="5">
    @for(String obstacle : view.rows().obstacles())<p class="note warn">${obstacle}</p>@endfor
    <p class="note bad failure" role="alert" hidden></p>
    <div class="actions">
      @if(view.rows().isStopped())<span class="badge">Stopped</span>@else<span class="badge good">Waiting for new records</span>@endif
      @template.records.toggle(view.rows(), next)
    </div>
  </td></tr>
</tbody>
@template.records.rows(view.rows())
