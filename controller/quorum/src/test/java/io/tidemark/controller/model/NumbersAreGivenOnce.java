package io.tidemark.controller.model;

import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.HashSet;
import java.util.Set;

/** No broker epoch and no producer id is allocated twice. */
final class NumbersAreGivenOnce implements Invariant {
    private final Set<Long> brokerEpochs = new HashSet<>();
    private long nextProducerId;

    @Override
    public void check(ReplayedEntry replayedEntry) {
        for (MetadataRecord record : replayedEntry.records()) {
            if (record.hasBrokerRegistered())
                ReplayedEntry.require(brokerEpochs.add(record.getBrokerRegistered().getBrokerEpoch()),
                        "a broker epoch is given again: %s", record);
            if (record.hasProducerIdsAllocated()) {
                long next = record.getProducerIdsAllocated().getNextProducerId();
                ReplayedEntry.require(next > nextProducerId, "producer ids up to %d were given, and again %s",
                        nextProducerId, record);
                nextProducerId = next;
            }
        }
    }
}
