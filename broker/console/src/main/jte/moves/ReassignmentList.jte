@import io.tidemark.broker.console.moves.ReassignmentPages.ReassignmentList
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.common.admin.text.BrokerIdList
@param ReassignmentList view
@template.moves.heading("In progress")
@template.ui.live(id = "moves", source = view.moves().here(), content = @`
  @if(!view.automaticBalance().isEmpty())<p class="note info">Automatic balance: ${view.automaticBalance()}</p>@endif
  @if(view.moves().total() > 0)
    <label class="card">${view.status().text()}<progress value="${view.status().bytesCopied()}" max="${view.status().bytesCopied() + view.status().bytesToGo()}"></progress></label>
  @endif
  <div class="card table">
    <table>
      <thead><tr><th>Topic</th><th class="number">Partition</th><th class="number">Size</th><th>From brokers</th><th>To brokers</th><th aria-label="Actions"></th></tr></thead>
      <tbody>
        @for(var move : view.moves().rows())
          !{String topic = move.partition().topic();}
          <tr>
            <td class="name"><a href="${Href.topic(topic).url()}">${topic}</a></td>
            <td class="number">${move.partition().partition()}</td>
            <td class="number">${Formats.bytes(move.bytes())}</td>
            <td>${BrokerIdList.text(move.from())}</td>
            <td>${BrokerIdList.text(move.to())}</td>
            <td class="number"><a class="button small change needs-cluster-alter" href="${Href.to("reassignments-cancel").with("topic", topic).url()}">Cancel</a></td>
          </tr>
        @endfor
      </tbody>
    </table>
    @template.ui.pager(view.moves(), "move")
  </div>
`)
