@import io.tidemark.broker.console.cluster.OverviewPages.ExplainedSubject
@import io.tidemark.common.admin.text.ConsoleText
@param ExplainedSubject view
@template.ui.heading(title = view.title())
@if(view.explanation().isWell())<p class="note good">${ConsoleText.sanitize(view.explanation().facts())}</p>@endif
@template.cluster.findings(view.explanation().findings())
