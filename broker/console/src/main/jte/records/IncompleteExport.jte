@import io.tidemark.broker.console.records.RecordExport.IncompleteExport
@param IncompleteExport view
@template.ui.topicHeading(view.topic(), "Records")
<section class="card">
  <p>The export may lack matches. ${view.coverage()}.</p>
  @for(String each : view.skipped())<p class="note warn">${each}</p>@endfor
  <div class="actions"><a class="button primary" href="${view.anyway().url()}">Export the others</a></div>
</section>
