@import io.tidemark.broker.console.topics.TopicPages.TopicDetails
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param TopicDetails view
!{String topic = view.summary().topic();}
@template.ui.topicHeading(topic, "Partitions")
@template.ui.live(id = "partitions", source = view.partitions().here(), content = @`
  <dl class="stats">
    <div><dt>State</dt><dd>@template.topics.health(view.summary())</dd></div>
    @template.ui.stat("Partitions", Formats.number(view.summary().partitions()))
    @template.ui.stat("Offsets", Formats.number(view.totals().offsets()))
    @template.ui.stat("Local size", Formats.bytes(view.totals().localBytes()))
    @template.ui.stat("Remote size", Formats.bytes(view.totals().remoteBytes()))
  </dl>
  @if(view.totals().unknownPartitions() > 0)
    <p class="note warn">The sums lack ${Formats.count(view.totals().unknownPartitions(), "partition")} for which no leader has answered.</p>
  @endif
  <div class="card table">
    <table class="grouped">
      <thead>
        <tr><th>Partition</th><th>Broker</th><th>Role</th><th class="number">Log start</th><th class="number">High watermark</th><th class="number">Log end</th><th class="number">Local size</th><th class="number">Remote size</th></tr>
      </thead>
      @for(var partition : view.partitions().rows())
        <tbody>
          @for(var broker : partition.replicas())
            !{var log = view.logs().of(topic, partition.partition(), broker.id()).orElse(null);}
            <tr>
              @if(broker.equals(partition.replicas().getFirst()))<th scope="rowgroup" rowspan="${partition.replicas().size()}">${partition.partition()}</th>@endif
              <td>${broker.id()}</td>
              <td>@if(broker.equals(partition.leader()))<span class="badge info">Leader</span>@elseif(partition.isr().contains(broker))<span class="badge">In sync</span>@else<span class="badge warn">Out of sync</span>@endif</td>
              @if(log == null)
                <td class="number muted" colspan="5">No answer</td>
              @else
                <td class="number">${Formats.number(log.getStartOffset())}</td>
                <td class="number">${Formats.number(log.getHighWatermark())}</td>
                <td class="number">${Formats.number(log.getEndOffset())}</td>
                <td class="number">${Formats.bytes(log.getLocalBytes())}</td>
                <td class="number">${log.hasRemoteBytes() ? Formats.bytes(log.getRemoteBytes()) : "–"}</td>
              @endif
            </tr>
          @endfor
        </tbody>
      @endfor
    </table>
    @template.ui.pager(view.partitions(), "partition")
  </div>
`)
<p class="muted">The sums count each partition once. With compaction or transactions there are fewer records than offsets.</p>
<a class="button change needs-topic-alter" href="${Href.to("topic-grow").with("name", topic).url()}">Add partitions</a>
