@import io.tidemark.broker.console.web.Href
@param String label
@param Href target
@param String current
<a href="${target.url()}" aria-current="${label.equals(current) ? "page" : null}">${label}</a>
