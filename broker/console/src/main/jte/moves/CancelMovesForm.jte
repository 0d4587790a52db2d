@import io.tidemark.broker.console.moves.ReassignmentPages.CancelMovesForm
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param CancelMovesForm view
@template.ui.heading(title = "Cancel the moves of " + view.topic(), parent = MenuItem.REASSIGNMENTS)
@template.ui.form(action = Href.to("reassignments-cancel").with("topic", view.topic()), button = "Cancel moves", confirm = view.topic(), content = @`
  <p class="note warn">This returns ${Formats.count(view.partitions().size(), "partition")} to the old replicas, and deletes what was copied. The throttle is removed with the last move.</p>
  @for(var each : view.partitions())<input type="hidden" name="partition" value="${each.partition()}">@endfor
`)
