@import io.tidemark.broker.console.web.Href
@param String label
@param Href target
@param String current
@param String classes = null
<a class="${classes}" href="${target.url()}" aria-current="${label.equals(current) ? "page" : null}">${label}</a>
