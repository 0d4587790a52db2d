@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.PageFailure
@param PageFailure failure
@template.ui.heading(title = failure.title())
<p class="note bad" role="alert">${failure.message()}</p>
@if(failure.missingTopic().isPresent())
  !{var missing = failure.missingTopic().get();}
  @if(missing.undeletable().isPresent())
    !{var deleted = missing.undeletable().get();}
    <p><a class="button change" href="${Href.to("topic-undelete").with("name", deleted.topic()).with("id", deleted.id()).url()}">Undelete ${deleted.topic()}</a></p>
  @elseif(missing.existingNearest().isPresent())
    <p><a class="button" href="${Href.topic(missing.existingNearest().get()).url()}">Open ${missing.existingNearest().get()}</a></p>
  @endif
@endif
@if(failure.status() == 403)<p>The lists of <a href="topics">topics</a> and <a href="groups">groups</a> have what you may see.</p>@endif
