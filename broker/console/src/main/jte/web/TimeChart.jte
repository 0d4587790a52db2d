@import io.tidemark.broker.console.web.TimeChart
@param TimeChart chart
<section class="card">
  <h2>${chart.title()}</h2>
  @if(chart.hasLine())<div class="chart" data-chart="${chart.json()}"></div>@else<p class="empty">There are not enough samples yet.</p>@endif
</section>
