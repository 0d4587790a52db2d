@import io.tidemark.broker.console.groups.GroupChangePages.DeadLetterForm
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param DeadLetterForm view
!{var redrive = view.redrive(); Href here = Href.to("group-letters").with("name", view.name());}
@template.ui.heading(title = "Dead letters of " + view.name(), parent = MenuItem.GROUPS)
<section class="card">
  <p>They are in <a href="${Href.to("records").with("topic", redrive.lettersTopic()).with("header", "__dlq.errors.group=" + view.name()).url()}">${redrive.lettersTopic()}</a>.
    @if(view.isSent())<a href="${here.url()}">Look for more</a>@elseif(redrive.isCut())There may be more than these.@endif</p>
  @if(redrive.report().isEmpty())<p class="empty">No dead letters to send.</p>@else<pre>${redrive.report()}</pre>@endif
</section>
@if(!view.isSent() && redrive.records() > 0)
  <div class="change">
    @template.ui.form(action = here.with("max", redrive.records()), button = "Redrive", cancel = Href.group(view.name()), confirm = view.name(), content = @`
      <p class="note warn">This appends ${Formats.count(redrive.records(), "record")} to the source topics, where all other groups read them again too.</p>
    `)
  </div>
@endif
