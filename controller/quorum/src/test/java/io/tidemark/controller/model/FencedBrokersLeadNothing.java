package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.BrokerImage;

/** A broker that is fenced or not registered leads no partition and is in no ISR. */
final class FencedBrokersLeadNothing implements Invariant {
    @Override
    public void check(ReplayedEntry replayedEntry) {
        for (ReplayedEntry.Partition each : replayedEntry.delta().brokers().isEmpty()
                ? replayedEntry.partitions()
                : replayedEntry.allPartitions()) {
            if (each.after().hasLeader())
                requireUnfenced(replayedEntry, each, each.after().leader());
            each.after().isr().stream().forEach(member -> requireUnfenced(replayedEntry, each, member));
        }
    }

    private static void requireUnfenced(ReplayedEntry replayedEntry, ReplayedEntry.Partition partition,
            int id) {
        BrokerImage broker = replayedEntry.after().brokers().broker(id);
        ReplayedEntry.require(broker != null && !broker.isFenced(), "%s is in the ISR or leads: %s",
                broker == null ? "broker " + id + ", which is not registered," : broker, partition);
    }
}
