@import io.tidemark.broker.console.schemas.RegisterSchemaPages.RegisterSchemaForm
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@import io.tidemark.broker.console.web.Paged
@import io.tidemark.common.schema.SchemaType
@import io.tidemark.common.text.Printable
@param RegisterSchemaForm view
@template.ui.heading(title = "Register a schema", parent = MenuItem.SCHEMAS)
@template.ui.form(action = Href.to("schema-register"), button = "Register", cancel = Href.to("schemas"), content = @`
  <div class="columns">
    <label>Subject<input name="subject" value="${view.subject()}" placeholder="orders-value" required></label>
    <label>Type<select name="schema-type">@for(SchemaType each : SchemaType.values())<option selected="${each.name().equals(view.type())}">${each.name()}</option>@endfor</select></label>
  </div>
  <label>Schema<textarea name="schema" rows="18" spellcheck="false" required>${view.schema()}</textarea></label>
  <label>References<textarea name="references" rows="2" spellcheck="false">${view.references()}</textarea><small>One NAME=SUBJECT:VERSION on each line. Without a version, the latest applies.</small></label>
  <div class="actions"><button name="check" value="on">Check compatibility</button></div>
  @if(view.verdict().isPresent())
    !{var verdict = view.verdict().get();}
    @if(verdict.existing().isPresent())
      <p class="note info check-result" role="status">The schema is already version ${verdict.existing().get().version()}, with id ${verdict.existing().get().id()}.</p>
    @elseif(verdict.objections().isEmpty())
      <p class="note good check-result" role="status">The subject accepts the schema, with compatibility ${view.compatibility()}. It is not registered yet.</p>
    @else
      <div class="note bad check-result" role="alert">
        Nothing was registered. The subject, with compatibility ${view.compatibility()}, refuses the schema:
        <ul>@for(String each : verdict.objections().stream().limit(Paged.ROWS).toList())<li>${Printable.of(each, 2_000)}</li>@endfor</ul>
      </div>
    @endif
  @endif
`)
