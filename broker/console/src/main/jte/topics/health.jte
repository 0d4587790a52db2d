@import io.tidemark.common.admin.cluster.TopicSummary
@param TopicSummary topic
@if(topic.withoutLeader() > 0)
  <span class="badge bad">${topic.withoutLeader()} without a leader</span>
@elseif(topic.underReplicated() > 0)
  <span class="badge warn">${topic.underReplicated()} under-replicated</span>
@else
  <span class="badge good">In sync</span>
@endif
