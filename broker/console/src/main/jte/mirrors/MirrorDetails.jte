@import io.tidemark.broker.console.mirrors.MirrorPages.MirrorDetails
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@import io.tidemark.broker.console.web.Paged
@param MirrorDetails view
!{var mirror = view.mirror();}
@template.ui.live(id = "mirror", source = view.partitions().here(), content = @`
  @template.ui.heading(title = mirror.name(), parent = MenuItem.MIRRORS, actions = @`
    @if(!mirror.state().equals("promoted"))
      <a class="button change needs-cluster-alter" href="${Href.to("mirror-pause").with("name", mirror.name()).url()}">${mirror.state().equals("paused") ? "Resume" : "Pause"}</a>
    @endif
  `)
  <p class="muted">${mirror.definition().text()}</p>
  <dl class="stats">
    <div><dt>State</dt><dd><span class="badge ${mirror.healthy() ? "good" : "warn"}">${mirror.state()}</span></dd></div>
    @template.ui.stat("Lag", mirror.lagRecords().map(Formats::number).orElse("unknown"))
    @template.ui.stat("Behind", mirror.lagMs().map(Formats::duration).orElse("unknown"))
    @template.ui.stat("Offsets and settings copied", mirror.synchronizedAgoMs().isEmpty() ? "unknown" : Formats.duration(mirror.synchronizedAgoMs().getAsLong()) + " ago")
    @template.ui.stat("Promoted topics", Formats.number(mirror.promotedTopics().size()))
  </dl>
  @for(String silence : mirror.unanswered())<p class="note warn">${silence}</p>@endfor
  @for(var finding : mirror.findings().stream().limit(Paged.ROWS).toList())<p class="note ${finding.needsOperator() ? "bad" : ""}">${finding.text()}</p>@endfor
  @if(mirror.findings().size() > Paged.ROWS)<p><code>tidemark mirror status</code> has all ${mirror.findings().size()} findings.</p>@endif
  <div class="card table">
    <table>
      <thead><tr><th>Topic</th><th class="number">Partition</th><th>State</th><th class="number">High watermark</th><th class="number">Lag</th><th class="number">Behind</th><th>Problem</th></tr></thead>
      <tbody>
        @for(var copy : view.partitions().rows())
          <tr>
            <td class="name"><a href="${Href.topic(copy.topic()).url()}">${copy.topic()}</a></td>
            <td class="number">${copy.partition()}</td>
            <td>${copy.state()}</td>
            <td class="number">${copy.highWatermark().map(Formats::number).orElse("unknown")}</td>
            <td class="number">${copy.lagRecords().map(Formats::number).orElse("unknown")}</td>
            <td class="number">${copy.lagMs().map(Formats::duration).orElse("unknown")}</td>
            <td class="wrap">${copy.problem()}</td>
          </tr>
        @endfor
      </tbody>
    </table>
    @template.ui.pager(view.partitions(), "partition")
  </div>
`)
