@import io.tidemark.broker.console.cluster.OwnView
@import io.tidemark.broker.console.web.Formats
@param OwnView own
@if(own.hasLostControllers())
  <p class="note bad" role="status">No controller has answered for ${Formats.duration(own.status().getControllerSilentMs())}. This is the own view of node ${own.status().getNodeId()}, and may be out of date.</p>
@endif
