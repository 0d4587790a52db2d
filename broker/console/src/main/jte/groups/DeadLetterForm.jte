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
  @if(redrive.needingAppend() > 0)
    <p class="note warn">${Formats.count(redrive.needingAppend(), "record")} cannot go to this group alone. <a href="${here.with("append", "1").url()}">Preview appending them</a> for every reader of their topics.</p>
  @endif
</section>
@if(!view.isSent() && redrive.records() > 0)
  <div class="change">
    @template.ui.form(action = (view.mayAppend() ? here.with("append", "1") : here).with("max", redrive.records()), button = "Redrive", cancel = Href.group(view.name()), confirm = view.name(), content = @`
      <p class="note warn">This delivers ${Formats.count(redrive.records(), "record")} again@if(view.mayAppend()). Those that cannot go to this group alone are appended to their topics, where every group and consumer gets them again too.@else, to this group alone.@endif</p>
    `)
  </div>
@endif
