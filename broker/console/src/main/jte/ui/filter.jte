@import gg.jte.Content
@import io.tidemark.broker.console.web.Href
@import java.util.List
@param Href here
@param String label = "Filter by name"
@param Content more = null
<%-- Replaces the element "results" as the user types. --%>
<form class="toolbar" role="search" action="${here.route()}" hx-get="${here.route()}" hx-trigger="input delay:200ms, submit"
      hx-target="#results" hx-select="#results" hx-swap="outerHTML" hx-replace-url="true" hx-sync="this:replace">
  <input type="search" name="q" value="${here.parameters().get("q")}" placeholder="${label}" aria-label="${label}" autocomplete="off">
  @for(String kept : List.of("sort", "broker"))
    @if(here.parameters().containsKey(kept))<input type="hidden" name="${kept}" value="${here.parameters().get(kept)}">@endif
  @endfor
  ${more}
</form>
