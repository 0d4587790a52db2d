package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.record.BrokerRegistered;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/** A broker that registers after an unclean stop is in no ELR (KIP-966) from then on: it may lack its last records. */
final class UncleanBrokersAreNotEligible implements Invariant {
    /**
     * By incarnation: the epoch with which the previous incarnation stopped cleanly, or -1. Other incarnations are not
     * checked.
     */
    private final Map<Uuid, Long> stoppedWithEpoch;

    UncleanBrokersAreNotEligible(Map<Uuid, Long> stoppedWithEpoch) {
        this.stoppedWithEpoch = stoppedWithEpoch;
    }

    @Override
    public void check(ReplayedEntry replayedEntry) {
        for (MetadataRecord record : replayedEntry.records()) {
            if (record.hasBrokerRegistered() && !isClean(replayedEntry, record.getBrokerRegistered()))
                requireNotEligible(replayedEntry, record.getBrokerRegistered().getBrokerId());
        }
    }

    private boolean isClean(ReplayedEntry replayedEntry, BrokerRegistered event) {
        BrokerImage before = replayedEntry.before().brokers().broker(event.getBrokerId());
        Long stopped = stoppedWithEpoch.get(UuidValues.toUuid(event.getIncarnationId()));
        return stopped == null || (before != null && stopped == before.epoch());
    }

    private static void requireNotEligible(ReplayedEntry replayedEntry, int id) {
        for (ReplayedEntry.Partition each : replayedEntry.allPartitions())
            ReplayedEntry.require(!each.after().eligibleLeaderReplicas().contains(id),
                    "broker %d came back uncleanly and is eligible: %s", id, each);
    }
}
