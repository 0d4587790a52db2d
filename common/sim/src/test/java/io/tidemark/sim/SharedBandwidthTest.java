package io.tidemark.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedBandwidthTest implements ConnectionEvents {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final List<String> arrivals = new ArrayList<>();

    @Test
    void connectionsShareTheBandwidthAndKeepTheirOwnOrder() {
        SimulatedNetwork network = new SimulatedNetwork(scheduler, new SeededRandomness(1));
        SimulatedShard shard = scheduler.shard("both");
        SimulatedHost from = network.host("from");
        SimulatedHost to = network.host("to");
        network.setLatency(new LinkLatency(100, 100, 1, 0));
        network.setBandwidth(from, to, 1_000);
        to.listen(1, shard, _ -> this);
        shard.run(() -> {
            SimulatedConnection busy = from.connect(shard, to, 1, this);
            busy.send("large", 1_000);
            busy.send("behind it");
            from.connect(shard, to, 1, this).send("small", 100);
        });
        scheduler.runUntilIdle(1_000);
        assertThat(arrivals).containsExactly("small at 200", "large at 1100", "behind it at 1100");
    }

    @Override
    public void onMessage(Object message) {
        arrivals.add(message + " at " + scheduler.clock().elapsedMs());
    }

    @Override
    public void onClosed(String reason) {
        arrivals.add(reason);
    }
}
