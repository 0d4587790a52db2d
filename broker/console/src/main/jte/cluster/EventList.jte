@import io.tidemark.broker.console.cluster.OverviewPages.EventList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param EventList view
@template.ui.heading(title = "Changes")
@template.ui.filter(here = view.events().here(), label = "Filter")
<div id="results">
  @template.ui.live(id = "events", source = view.events().here(), content = @`
    <div class="card table">
      <table>
        <thead><tr><th>Time</th><th>Change</th></tr></thead>
        <tbody>
          @for(var event : view.events().rows())
            <tr>
              <td class="muted">${Formats.time(event.getAtMs())}</td>
              <td class="wrap">@if(!event.getTopic().isEmpty())<a href="${Href.topic(event.getTopic()).url()}">${event.getTopic()}</a> @endif${Formats.name(event.getEvent())}</td>
            </tr>
          @endfor
        </tbody>
      </table>
      @template.ui.pager(view.events(), "change")
    </div>
    <p class="muted">The latest that this node has applied since its start, ${Formats.duration(view.uptimeMs())} ago.</p>
  `)
</div>
