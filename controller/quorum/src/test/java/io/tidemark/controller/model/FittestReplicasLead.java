package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.PartitionImage;

/** A replica that is damaged or on a full disk leads only while no fitter member of the ISR may. */
final class FittestReplicasLead implements Invariant {
    @Override
    public void check(ReplayedEntry replayedEntry) {
        for (ReplayedEntry.Partition each : replayedEntry.partitions()) {
            PartitionImage now = each.after();
            if (!now.hasLeader())
                continue;
            now.isr().stream()
                    .filter(member -> now.fitness(member).compareTo(now.fitness(now.leader())) < 0)
                    .forEach(member -> {
                        BrokerImage broker = replayedEntry.after().brokers().broker(member);
                        ReplayedEntry.require(broker == null || !broker.canLead(),
                                "an unfit replica leads, though broker %d could: %s", member, each);
                    });
        }
    }
}
