@import io.tidemark.broker.console.backups.PointPages.PointDetails
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.MenuItem
@param PointDetails view
!{var point = view.point();}
@template.ui.heading(title = "Restore point " + point.getName(), parent = MenuItem.BACKUPS)
<dl class="card facts">
  <dt>Time</dt><dd>${Formats.time(point.getTimeMs())}</dd>
  <dt>Contents</dt><dd>${Formats.count(point.getTopicCount(), "topic")}, ${Formats.count(point.getPartitionCount(), "partition")}, ${Formats.bytes(point.getBytes())}</dd>
  <dt>Cluster id</dt><dd class="mono">${Formats.name(point.getClusterId())}</dd>
</dl>
<p class="muted">Run these commands in a terminal. Add <code>-b HOST:PORT</code> for a broker, and <code>--command-config FILE</code> if it needs a login.</p>
<section class="card">
  <h2>Verify it</h2>
  <p>A broker downloads and checks the whole point. This changes nothing.</p>
  <pre class="command">${view.verify()}</pre>
</section>
<section class="card">
  <h2>Restore one topic</h2>
  <p>A restore never touches an existing topic, so give it a new name if the topic still exists.</p>
  <form class="toolbar" action="backup-point" hx-get="backup-point" hx-target="#commands" hx-select="#commands" hx-swap="outerHTML" hx-replace-url="true">
    <input type="hidden" name="point" value="${point.getName()}">
    <label class="check">Topic<input name="topic" value="${view.topic()}" required spellcheck="false"></label>
    <label class="check">New name<input name="as" value="${view.newName()}" placeholder="The same" spellcheck="false"></label>
    <button>Show the commands</button>
  </form>
  <div id="commands">
    @if(view.hasValidNames())
      @template.backups.restore(view.restoreTopic())
    @elseif(!view.topic().isEmpty())
      <p class="note bad" role="alert">A topic's name has at most 249 ASCII letters, digits, dots, underscores and hyphens.</p>
    @endif
  </div>
</section>
<section class="card">
  <h2>Restore the whole cluster</h2>
  <p>Run it as a super user, against an empty cluster with the same <code>backup.url</code> and <code>backup.passphrase</code>.</p>
  @template.backups.restore(view.restoreCluster())
</section>
