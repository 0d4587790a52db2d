@import io.tidemark.broker.console.records.RecordListPages.RecordList
@import io.tidemark.broker.console.web.Replies
@import io.tidemark.broker.console.web.UserZone
@param RecordList view
@template.ui.topicHeading(view.topic(), "Records")
<form class="card query" action="records">
  <input type="hidden" name="topic" value="${view.topic()}">
  <label>Key<input name="key" value="${view.parameter("key")}"></label>
  <label>Text<input name="text" value="${view.parameter("text")}"></label>
  <label class="option">Header<input name="header" value="${view.parameter("header")}" placeholder="name=value"></label>
  <label class="option">Field<input name="field" value="${view.parameter("field")}" placeholder="customer.id=42"></label>
  <label class="option"><span>From <small>${UserZone.current().getId()}</small></span><input name="from" value="${view.parameter("from")}" placeholder="Offset, time or 15m"></label>
  <label class="option"><span>Until <small>${UserZone.current().getId()}</small></span><input name="until" value="${view.parameter("until")}" placeholder="2026-01-31 12:00"></label>
  <div class="toolbar">
    <button class="primary">Search</button>
    <button name="tail" value="on">Tail</button>
    <label class="check"><input type="checkbox" name="ignore-case" checked="${!view.parameter("ignore-case").isEmpty()}">Ignore case</label>
    <label class="check more-options"><input type="checkbox" checked="${view.hasOptions()}">More</label>
    <input class="option" name="partition" value="${view.parameter("partition")}" size="10" placeholder="All partitions" aria-label="Partition">
    <select class="option" name="order" aria-label="Order">
      <option value="">Automatic order</option>
      <option value="newest" selected="${view.parameter("order").equals("newest")}">Newest first</option>
      <option value="oldest" selected="${view.parameter("order").equals("oldest")}">Oldest first</option>
    </select>
    @template.records.shownFormat("Show keys as", "key-format", view.keyFormat())
    @template.records.shownFormat("Show values as", "format", view.valueFormat())
    <label class="check option"><input type="checkbox" name="uncommitted" checked="${!view.parameter("uncommitted").isEmpty()}">Uncommitted too</label>
  </div>
</form>
<div class="card table">
  <table class="${view.parameter("tail").isEmpty() ? "records" : "records tail"}">
    <thead><tr><th>Time</th><th class="number">Partition</th><th class="number">Offset</th><th>Key</th><th>Value</th></tr></thead>
${Replies.content(view.rows())}
  </table>
</div>
