@import io.tidemark.broker.console.records.ProducePages.ProduceWarning
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param ProduceWarning view
@template.ui.heading(title = "Produce to " + view.topic(), parent = MenuItem.TOPICS)
<div class="card form">
  <p>${view.written()}.</p>
  @for(String warning : view.warnings())<p class="note warn" role="alert">${warning}.</p>@endfor
  @if(view.isWorthRepeating())<p>Send the tombstone again when all partitions are available. For a large topic, use <code>tidemark produce --json</code> with a longer <code>--search-time</code>.</p>@endif
  <div class="actions">
    <a class="button" href="${Href.to("records").with("topic", view.topic()).url()}">Show the records</a>
    <a class="button" href="${Href.to("produce").with("topic", view.topic()).url()}">Produce another</a>
  </div>
</div>
