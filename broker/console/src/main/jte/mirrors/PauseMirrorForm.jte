@import io.tidemark.broker.console.mirrors.MirrorPages.PauseMirrorForm
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param PauseMirrorForm view
!{String verb = view.isPaused() ? "Resume" : "Pause";}
@template.ui.heading(title = verb + " " + view.name(), parent = MenuItem.MIRRORS)
@template.ui.form(action = Href.to(view.isPaused() ? "mirror-resume" : "mirror-pause").with("name", view.name()), button = verb + " mirror",
    cancel = Href.to("mirror").with("name", view.name()), content = @`
  <p>A paused mirror copies nothing, and its topics stay read-only. The source's retention goes on: a partition halts if records expire there before they are copied.</p>
`)
