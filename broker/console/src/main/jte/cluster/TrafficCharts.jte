@import io.tidemark.broker.console.cluster.TrafficCharts
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.Replies
@param TrafficCharts view
@template.ui.live(id = "traffic", source = Href.to("overview-traffic"), everyMs = 10000, content = @`
  <div class="columns">${Replies.content(view.throughput())}${Replies.content(view.latency())}</div>
  @for(String each : view.missing())<p class="note warn">${each}</p>@endfor
`)
