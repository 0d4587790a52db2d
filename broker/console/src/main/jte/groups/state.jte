@import org.apache.kafka.common.GroupState
@param GroupState state
<span class="badge ${state == GroupState.STABLE ? "good" : state == GroupState.EMPTY ? "" : "warn"}">${state.toString()}</span>
