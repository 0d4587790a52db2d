@import io.tidemark.broker.console.records.RecordListPages.RecordList
@import io.tidemark.broker.console.web.Replies
@param RecordList view
@template.ui.topicHeading(view.topic(), "Records")
<form class="card query" action="records">
  <input type="hidden" name="topic" value="${view.topic()}">
  <label>Key<input name="key" value="${view.parameter("key")}"></label>
  <label>Text<input name="text" value="${view.parameter("text")}"></label>
  <label>Header<input name="header" value="${view.parameter("header")}" placeholder="name=value"></label>
  <label>Field<input name="field" value="${view.parameter("field")}" placeholder="customer.id=42"></label>
  <label>From<input name="from" value="${view.parameter("from")}" placeholder="Offset, time or 15m"></label>
  <label>Until<input name="until" value="${view.parameter("until")}" placeholder="2026-01-31 12:00"></label>
  <div class="toolbar">
    <button class="primary">Search</button>
    <button name="tail" value="on">Tail</button>
    <input name="partition" value="${view.parameter("partition")}" size="10" placeholder="All partitions" aria-label="Partition">
    <select name="order" aria-label="Order">
      <option value="">Automatic order</option>
      <option value="newest" selected="${view.parameter("order").equals("newest")}">Newest first</option>
      <option value="oldest" selected="${view.parameter("order").equals("oldest")}">Oldest first</option>
    </select>
    @template.records.shownFormat("Show keys as", "key-format", view.keyFormat())
    @template.records.shownFormat("Show values as", "format", view.valueFormat())
    <label class="check"><input type="checkbox" name="uncommitted" checked="${!view.parameter("uncommitted").isEmpty()}">Uncommitted too</label>
  </div>
</form>
<div class="card table">
  <table class="${view.parameter("tail").isEmpty() ? null : "tail"}">
    <thead><tr><th>Time</th><th class="number">Partition</th><th class="number">Offset</th><th>Key</th><th>Value</th></tr></thead>
${Replies.content(view.rows())}
  </table>
</div>
