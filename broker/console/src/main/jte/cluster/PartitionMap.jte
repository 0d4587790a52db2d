@import io.tidemark.broker.console.cluster.PartitionMap
@import io.tidemark.broker.console.web.Href
@import io.tidemark.common.admin.text.BrokerIdList
@param PartitionMap view
@template.ui.heading(title = "Partitions")
@template.ui.filter(here = view.topics().here(), label = "Filter by topic", more = @`<span class="map muted"><b>0</b> leader <i>0</i> in sync <s>0</s> out of sync</span>`)
<div id="results">
  @template.topics.hidden(view.hidden())
  @template.ui.live(id = "map", source = view.source(), everyMs = 500, content = @`
    @template.cluster.ownView(view.own())
    <div class="card table">
      <table class="map">
        <thead><tr><th>Topic</th>@for(var broker : view.own().brokers())<th>Broker ${broker.id()} @template.cluster.availability(view.own().isAvailable(broker.id()))</th>@endfor</tr></thead>
        <tbody>
          @for(var topic : view.topics().rows())
            !{var shown = view.shown(topic);}
            <tr>
              <td class="name"><a href="${Href.topic(topic.name()).url()}">${topic.name()}</a>@if(shown.size() < topic.partitions().size()) <small>${shown.size()} of ${topic.partitions().size()}</small>@endif</td>
              @for(var broker : view.own().brokers())
                <td>@for(var each : shown)@if(BrokerIdList.of(each.replicas()).contains(broker.id()))@template.cluster.replica(each, broker.id(), view.isInSync(each, broker.id()))@endif@endfor</td>
              @endfor
            </tr>
          @endfor
        </tbody>
      </table>
    </div>
  `)
  @template.ui.pager(view.topics(), "topic")
</div>
