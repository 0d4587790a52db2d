@import io.tidemark.broker.console.records.ProducePages.ProduceForm
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param ProduceForm view
@template.ui.heading(title = "Produce to " + view.topic(), parent = MenuItem.TOPICS)
@template.ui.form(action = Href.to("produce").with("topic", view.topic()), button = "Send", cancel = Href.to("records").with("topic", view.topic()), content = @`
  @if(!view.failure().isEmpty())<p class="note warn">Check the formats, since the topic's own could not be found out: ${view.failure()}</p>@endif
  <%-- Enter in a field would send the record before its value is typed. A disabled first button prevents that. --%>
  <input type="submit" disabled hidden>
  <label>Key<input class="mono" name="key" placeholder="None" autofocus></label>
  <div class="columns">
    @template.records.format("key", view.key().format())
    <label>Subject of the key<input name="key-subject" value="${view.key().subject()}" placeholder="${view.topic()}-key"></label>
    <label>Protobuf message of the key<input name="key-message" value="${view.key().message()}" placeholder="The schema's first"></label>
  </div>
  <label>Value<textarea name="value" rows="8" spellcheck="false"></textarea><small>In a compacted topic, the record goes to the partitions that have its key, and a null value deletes the key.</small></label>
  <div class="columns">
    @template.records.format("value", view.value().format())
    <label>Subject of the value<input name="subject" value="${view.value().subject()}" placeholder="${view.topic()}-value"></label>
    <label>Protobuf message of the value<input name="value-message" value="${view.value().message()}" placeholder="The schema's first"></label>
  </div>
  <div class="columns">
    <label>Headers<textarea name="headers" rows="2" spellcheck="false"></textarea><small>One name=value or name: value on each line. A name alone has a null value.</small></label>
    <label>Partition<input name="to-partition" inputmode="numeric" placeholder="By key"></label>
  </div>
`)
