@import gg.jte.Content
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.MenuItem
@param String title
@param MenuItem parent = null
@param Content actions = null
<header class="heading">
  <div>
    @if(parent != null)<a href="${parent.path()}">${parent.label()}</a>@endif
    <h1>${Formats.name(title)}</h1>
  </div>
  <div class="actions">${actions}</div>
</header>
