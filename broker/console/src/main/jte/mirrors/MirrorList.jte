@import io.tidemark.broker.console.mirrors.MirrorPages.MirrorList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param MirrorList view
@template.ui.heading(title = "Mirrors")
@template.ui.live(id = "mirrors", source = view.mirrors().here(), everyMs = 5000, content = @`
  <div class="card table">
    <table>
      <thead><tr><th>Name</th><th>Source</th><th>State</th><th class="number">Partitions</th><th class="number">Lag</th><th class="number">Behind</th></tr></thead>
      <tbody>
        @for(var mirror : view.mirrors().rows())
          <tr>
            <td class="name"><a href="${Href.to("mirror").with("name", mirror.name()).url()}">${Formats.name(mirror.name())}</a></td>
            <td class="mono wrap">${Formats.name(mirror.definition().from())}</td>
            <td><span class="badge ${mirror.healthy() ? "good" : "warn"}">${mirror.state()}</span></td>
            <td class="number">${Formats.number(mirror.partitions().size())}</td>
            <td class="number">${mirror.lagRecords().map(Formats::number).orElse("unknown")}</td>
            <td class="number">${mirror.lagMs().map(Formats::duration).orElse("unknown")}</td>
          </tr>
        @endfor
      </tbody>
    </table>
    @template.ui.pager(view.mirrors(), "mirror")
  </div>
`)
<p class="muted">A mirror copies the topics and offsets of another cluster. <code>tidemark mirror create</code> adds one.</p>
