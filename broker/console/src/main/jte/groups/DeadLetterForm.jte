@import io.tidemark.broker.console.groups.GroupChangePages.DeadLetterForm
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param DeadLetterForm view
!{var redrive = view.redrive(); Href here = Href.to("group-letters").with("name", view.name());}
@template.ui.heading(title = "Dead letters of " + view.name(), parent = MenuItem.GROUPS)
<section class="card">
  @for(String topic : redrive.lettersTopics())
    <p>Letters are kept in <a href="${Href.to("records").with("topic", topic).with("header", "__dlq.errors.group=" + view.name()).url()}">${topic}</a>.</p>
  @endfor
  @if(view.isSent())<p><a href="${here.url()}">Look for more</a></p>@elseif(redrive.isCut())<p>There may be more than these.</p>@endif
  @if(redrive.report().isEmpty())<p class="empty">No dead letters to send.</p>@else<pre>${redrive.report()}</pre>@endif
</section>
@if(!view.isSent() && redrive.records() > 0)
  <div class="change">
    @template.ui.form(action = here.with("max", redrive.records()), button = "Redrive", cancel = Href.group(view.name()), confirm = view.name(), content = @`
      <p class="note warn">This appends ${Formats.count(redrive.records(), "record")} to the source topics, where all other groups read them again too.</p>
    `)
  </div>
@endif
