@import io.tidemark.broker.console.schemas.SchemaPages.SubjectList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param SubjectList view
@template.ui.heading(title = "Schemas", actions = @`<a class="button primary change" href="schema-register">Register schema</a>`)
@template.ui.filter(here = view.subjects().here())
<div id="results" class="card table">
  <table>
    <thead><tr><th>Subject</th><th>Type</th><th class="number">Latest version</th><th class="number">Id</th></tr></thead>
    <tbody>
      @for(var row : view.subjects().rows())
        <tr>
          <td class="name"><a href="${Href.to("schema").with("subject", row.subject()).url()}">${Formats.name(row.subject())}</a></td>
          <td><span class="badge">${row.type()}</span></td>
          <td class="number">${row.version()}</td>
          <td class="number">${row.id()}</td>
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(view.subjects(), "subject")
</div>
