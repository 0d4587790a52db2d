package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.PartitionImage;

/**
 * A new member of an ISR was proposed by the partition's leader with its current broker epoch, since one that has
 * registered again may have lost records. Or it is elected from outside the ISR, and is its only member.
 */
final class IsrMembersWereProposed implements Invariant {
    private final ProposedIsrs proposedIsrs;

    IsrMembersWereProposed(ProposedIsrs proposedIsrs) {
        this.proposedIsrs = proposedIsrs;
    }

    @Override
    public void check(ReplayedEntry replayedEntry) {
        for (ReplayedEntry.Partition each : replayedEntry.partitions()) {
            PartitionImage was = each.before();
            if (was == null)
                continue;
            boolean isElected = each.after().isr().size() == 1 && each.after().leader() != was.leader();
            for (int member : each.after().isr().toArray()) {
                if (!was.isr().contains(member) && !isElected)
                    requireProposed(replayedEntry, each, member);
            }
        }
    }

    private void requireProposed(ReplayedEntry replayedEntry, ReplayedEntry.Partition partition, int member) {
        BrokerImage broker = replayedEntry.before().brokers().broker(member);
        ReplayedEntry.require(
                broker != null && proposedIsrs.epochs(partition, member).contains(broker.epoch()),
                "%s joins the ISR, vouched for with the epochs %s: %s",
                broker == null ? "broker " + member + ", which is not registered," : broker,
                proposedIsrs.epochs(partition, member), partition);
    }
}
