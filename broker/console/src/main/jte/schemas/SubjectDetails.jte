@import io.tidemark.broker.console.schemas.SchemaPages.SubjectDetails
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param SubjectDetails view
!{var shown = view.shown();}
@template.ui.heading(title = shown.subject(), parent = MenuItem.SCHEMAS, actions = @`
  <a class="button primary change" href="${Href.to("schema-register").with("subject", shown.subject()).url()}">New version</a>
`)
<dl class="stats">
  @template.ui.stat("Version", shown.version() + (shown.deleted() ? " (deleted)" : ""))
  @template.ui.stat("Id", Integer.toString(shown.id()))
  @template.ui.stat("Type", shown.definition().schemaType())
  @template.ui.stat("Compatibility", view.compatibility())
  @template.ui.stat("Mode", view.mode())
</dl>
<form class="toolbar" action="schema">
  <input type="hidden" name="subject" value="${shown.subject()}">
  <label class="check">Version<select name="version">@for(int each : view.versions())<option selected="${each == shown.version()}">${each}</option>@endfor</select></label>
  <label class="check">Compared with<select name="base"><option value="">the one before</option>@for(int each : view.versions())<option>${each}</option>@endfor</select></label>
  <button>Show</button>
</form>
<div class="columns">
  <section class="card">
    <h2>Schema</h2>
    @for(var reference : shown.definition().references())
      !{var target = reference.target(shown.subject());}
      <p><code>${Formats.name(reference.name())}</code> is <a href="${Href.to("schema").with("subject", target.subject()).with("version", target.version()).url()}">${Formats.name(target.toString())}</a></p>
    @endfor
    <pre><span class="${shown.definition().schemaType().equals("PROTOBUF") ? null : "json"}">${String.join("\n", view.lines())}</span></pre>
  </section>
  @if(view.base().isPresent())
    <section class="card">
      <h2>Changes since version ${view.base().get()}</h2>
      @if(view.changes().isEmpty())
        <p class="empty">No differences.</p>
      @else
        <pre class="diff">@for(String line : view.changes())<span class="${line.startsWith("+") ? "good" : line.startsWith("-") ? "bad" : null}">${line}</span>@endfor</pre>
      @endif
    </section>
  @endif
</div>
