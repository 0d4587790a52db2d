@import io.tidemark.broker.console.web.PageFailure
@param PageFailure failure
@template.ui.heading(title = failure.title())
<p class="note bad" role="alert">${failure.message()}</p>
@if(failure.status() == 403)<p>The lists of <a href="topics">topics</a> and <a href="groups">groups</a> have what you may see.</p>@endif
