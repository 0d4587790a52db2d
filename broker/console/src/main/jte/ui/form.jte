@import gg.jte.Content
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param Href action
@param String button
@param Href cancel = null
@param String confirm = null
@param Content content
<%-- With "confirm" the action is destructive, and its handler calls Visit.requireConfirmation with the same name. --%>
<form class="card form" method="post" action="${action.url()}" hx-post="${action.url()}" hx-target="#main" hx-sync="this:drop">
${content}
  @if(confirm != null)
    <label><span>To confirm, type <code>${Formats.typeable(confirm)}</code></span><input name="confirm" required autocomplete="off" spellcheck="false"></label>
  @endif
  <p class="note bad failure" role="alert" hidden></p>
  <div class="actions">
    <button class="${confirm == null ? "primary" : "danger"}">${button}</button>
    @if(cancel != null)<a class="button" href="${cancel.url()}">Cancel</a>@endif
  </div>
</form>
