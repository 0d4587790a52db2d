@import io.tidemark.broker.console.web.PageFailure
@param PageFailure failure
@template.ui.heading(title = failure.title())
<p class="note bad" role="alert">${failure.message()}</p>
