@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.MenuItem
@import io.tidemark.broker.console.web.PageLayout
@import io.tidemark.broker.console.web.Replies
@import io.tidemark.broker.console.web.UserZone
@param PageLayout page
@template.ui.document(title = page.title(), content = @`
<div class="shell ${page.isReadOnly() ? "read-only" : ""} ${page.missingRights()}">
  <a class="skip" href="#main">Skip to content</a>
  <aside>
    <a class="brand" href="overview"><img src="assets/logo.svg" alt="" width="28" height="28">Tidemark</a>
    <nav aria-label="Sections">
      @for(MenuItem item : MenuItem.values())
        @if(item == MenuItem.NODES)<span class="${item.classes()}">Cluster</span>@elseif(item == MenuItem.USERS)<span class="${item.classes()}">Access</span>@endif
        <a class="${item.classes()}" href="${item.path()}" aria-current="${item == page.section() ? "page" : null}">@template.ui.icon(item)${item.label()}</a>
      @endfor
    </nav>
    <footer>
      <strong>${Formats.name(page.user())}</strong>
      <span>Node ${page.nodeId()}@if(page.isReadOnly()) · read-only@endif</span>
      <select id="zone" aria-label="Time zone" title="Time zone" autocomplete="off" data-current="${UserZone.current().getId()}"><option>${UserZone.current().getId()}</option></select>
      @if(page.hasSession())<form method="post" action="logout"><button>Log out</button></form>@endif
    </footer>
  </aside>
  <main id="main" tabindex="-1">
${Replies.content(page.view())}
  </main>
  <output id="toast" hidden></output>
</div>
`)
