@import io.tidemark.broker.console.records.RecordListPages.QueryFailure
@param QueryFailure view
<tbody id="coverage"><tr><td colspan="5"><p class="note bad" role="alert">${view.message()}</p></td></tr></tbody>
