@import io.tidemark.broker.console.groups.GroupChangePages.ResetForm
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@import io.tidemark.broker.console.web.UserZone
@param ResetForm view
@template.ui.heading(title = "Reset " + view.name(), parent = MenuItem.GROUPS)
@template.groups.running(view.members())
<form class="card form" autocomplete="off" action="group-reset" hx-get="${Href.to("group-reset").with("name", view.name()).url()}" hx-target="#main" hx-replace-url="true">
  <div class="columns">
    <label>Topic<select name="topic"><option value="">All of its topics</option>@for(String each : view.topics())<option selected="${each.equals(view.topic())}">${each}</option>@endfor</select></label>
    <label>Partition<input name="partition" value="${view.partition()}" inputmode="numeric" placeholder="All"></label>
    <label>Position<input name="to" value="${view.to()}" required><small>earliest, latest, an offset, a time in ${UserZone.current().getId()}, or an age such as 2h.</small></label>
  </div>
  @if(!view.failure().isEmpty())<p class="note bad" role="alert">${view.failure()}</p>@endif
  <div class="actions"><button id="preview">Preview</button></div>
</form>
@if(!view.moves().isEmpty())
<div data-preview>
  @template.ui.form(action = Href.to("group-reset").with("name", view.name()), button = "Reset offsets", cancel = Href.group(view.name()), confirm = view.name(), content = @`
    <div class="table">
      <table>
        <thead><tr><th>Partition</th><th class="number">Before</th><th class="number">After</th><th>Effect</th></tr></thead>
        <tbody>
          @for(var move : view.moves())
            !{long step = move.before() < 0 ? 0 : move.after() - move.before();}
            <tr>
              <td class="name">${move.partition().toString()}<input type="hidden" name="move" value="${move.encode()}"></td>
              <td class="number">${move.before() < 0 ? "none" : Formats.number(move.before())}</td>
              <td class="number">${Formats.number(move.after())}</td>
              <td>@if(step > 0)<span class="badge bad">skips ${Formats.number(step)}</span>@elseif(step < 0)<span class="badge warn">reads ${Formats.number(-step)} again</span>@endif</td>
            </tr>
          @endfor
        </tbody>
      </table>
    </div>
  `)
</div>
@endif
