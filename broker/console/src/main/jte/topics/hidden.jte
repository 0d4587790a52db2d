@import io.tidemark.common.admin.cluster.HiddenTopics
@param HiddenTopics topics
@if(!topics.isEmpty())<p class="note warn">${topics.notice().orElseThrow()}</p>@endif
