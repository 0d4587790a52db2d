@import io.tidemark.broker.console.web.Href
@param Href here
@param String label
@param String column
<%-- The head of a column that Paged.sorted knows; the empty one stands for the names. --%>
!{boolean isCurrent = here.parameters().getOrDefault("sort", "").equals(column);}
<th class="${column.isEmpty() ? null : "number"}" aria-sort="${!isCurrent ? null : column.isEmpty() ? "ascending" : "descending"}"><a href="${(column.isEmpty() ? here.without("sort") : here.with("sort", column)).without("page").url()}">${label}</a></th>
