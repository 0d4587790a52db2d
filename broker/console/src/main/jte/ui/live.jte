@import gg.jte.Content
@import io.tidemark.broker.console.web.Href
@param String id
@param Href source
@param int everyMs = 2000
@param boolean loadsAtOnce = false
@param Content content
<%-- Replaces itself by the element with the same id in the source. console.js pauses that while nobody looks. --%>
<div id="${id}" class="live" hx-get="${source.url()}" hx-trigger="${loadsAtOnce ? "load, " : ""}every ${everyMs}ms" hx-select="#${id}" hx-swap="outerHTML" hx-sync="this:drop">
${content}
</div>
