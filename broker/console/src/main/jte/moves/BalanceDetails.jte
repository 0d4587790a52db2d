@import io.tidemark.broker.console.moves.BalancePages.BalanceDetails
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.common.admin.text.BrokerIdList
@param BalanceDetails view
@template.moves.heading("Balance")
@if(view.preview() == null)
  <p class="note warn">${view.hidden().objectionToPlan().orElseThrow()}.</p>
@else
  !{var plan = view.preview().plan();}
  <h2>Brokers, now and when balanced</h2>
  <div class="card table">
    <table>
      <thead><tr><th>Broker</th><th class="number">Replicas</th><th class="number">Leaders</th><th class="number">Size</th><th class="number">Load per second</th></tr></thead>
      <tbody>
        @for(int i = 0; i < plan.before().size(); i++)
          !{var before = plan.before().get(i); var after = plan.after().get(i);}
          <tr>
            <td>${before.broker()} @if(view.preview().stopped().contains(before.broker()))<span class="badge bad">not running</span>@endif</td>
            <td class="number">${before.replicas()} → ${after.replicas()}</td>
            <td class="number">${before.leaders()} → ${after.leaders()}</td>
            <td class="number">${Formats.bytes(before.bytes())} → ${Formats.bytes(after.bytes())}</td>
            <td class="number">${Formats.bytes(before.load())} → ${Formats.bytes(after.load())}</td>
          </tr>
        @endfor
      </tbody>
    </table>
  </div>
  <h2>The plan copies ${Formats.bytes(plan.bytesToCopy())}</h2>
  <div class="card table">
    <table>
      <thead><tr><th>Topic</th><th class="number">Partition</th><th class="number">Size</th><th>Brokers</th><th>Reason</th></tr></thead>
      <tbody>
        @for(var move : view.moves().rows())
          <tr>
            <td class="name"><a href="${Href.topic(move.partition().topic()).url()}">${move.partition().topic()}</a></td>
            <td class="number">${move.partition().number()}</td>
            <td class="number">${Formats.bytes(move.partition().bytes())}</td>
            <td>${BrokerIdList.text(move.partition().replicas())} → ${BrokerIdList.text(move.replicas())}</td>
            <td class="wrap">${move.reason().text()}</td>
          </tr>
        @endfor
      </tbody>
    </table>
    @template.ui.pager(view.moves(), "move")
  </div>
@endif
<div class="change needs-cluster-alter-configs">
  @template.ui.form(action = Href.to(view.isAutomatic() ? "balance-stop" : "balance-start"), button = view.isAutomatic() ? "Stop balancing" : "Balance automatically", content = @`
    <p>With the automatic balance, the controllers make such a plan every ${view.intervalSeconds()} s, and move a few partitions at a time. Copying slows down when clients do. <code>tidemark balance --yes</code> balances once, now.</p>
    @if(!view.drainedBrokers().isEmpty())<p class="note warn">They also move everything off the brokers ${view.drainedBrokers()}, as <code>replica.rebalance.drained.brokers</code> says.</p>@endif
  `)
</div>
