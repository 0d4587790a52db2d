@import io.tidemark.broker.console.web.Href
@param String tab
@template.ui.heading(title = "Reassignments")
<nav class="tabs" aria-label="Reassignments">
  @template.ui.tab("In progress", Href.to("reassignments"), tab)
  @template.ui.tab("Balance", Href.to("balance"), tab)
</nav>
