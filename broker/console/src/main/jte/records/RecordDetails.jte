@import io.tidemark.broker.console.records.FieldFormat
@import io.tidemark.broker.console.records.RecordPages.RecordDetails
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Paged
@param RecordDetails view
!{var record = view.record(); boolean isDecoded = view.format() == FieldFormat.AUTOMATIC; String tab = isDecoded ? "decoded" : view.format().parameter();}
@template.ui.topicHeading(record.topic(), "Records")
<dl class="card facts">
  <dt>Partition</dt><dd>${record.partition()}</dd>
  <dt>Offset</dt><dd>${record.offset()}</dd>
  <dt>Timestamp</dt><dd>${record.timestamp() < 0 ? "None" : Formats.time(record.timestamp()) + " (" + record.timestamp() + ")"}</dd>
</dl>
<section class="card">
  <nav class="tabs" aria-label="Format">
    @template.ui.tab("decoded", record.at("record"), tab)
    @for(FieldFormat each : FieldFormat.values())
      @if(each != FieldFormat.AUTOMATIC)@template.ui.tab(each.parameter(), record.at("record").with("format", each.parameter()), tab)@endif
    @endfor
    @template.ui.tab("download", record.at("record-export"), tab)
  </nav>
  @template.records.field("Key", record.key(), 16 << 10, isDecoded)
  @template.records.field("Value", record.value(), 256 << 10, isDecoded)
  @for(var header : record.headers().stream().limit(Paged.ROWS).toList())
    @template.records.field("Header " + header.name(), header.value(), 4 << 10, isDecoded)
  @endfor
  @if(record.headers().size() > Paged.ROWS)<p>The download has all ${record.headers().size()} headers.</p>@endif
</section>
<div class="change">
  @template.ui.form(action = record.at("record-resend").with("id", view.topicId()), button = "Send again", content = @`
    <div class="columns">
      <label>To topic<input name="target" value="${record.topic()}" required></label>
      <label>To partition<input name="to-partition" inputmode="numeric" placeholder="The same; in another topic by key"></label>
    </div>
    <small>Writes the same key, value and headers, with a new timestamp. In a compacted topic this replaces the key's newer value.</small>
  `)
</div>
