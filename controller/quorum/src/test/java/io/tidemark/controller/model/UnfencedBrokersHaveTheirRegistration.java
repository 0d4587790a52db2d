package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.record.BrokerUnfenced;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.List;

/** A broker is unfenced only when its own image contains its current registration. */
final class UnfencedBrokersHaveTheirRegistration implements Invariant {
    private final List<ModelBroker> brokers;

    /** Checks these brokers; more may be added later. */
    UnfencedBrokersHaveTheirRegistration(List<ModelBroker> brokers) {
        this.brokers = brokers;
    }

    @Override
    public void check(ReplayedEntry replayedEntry) {
        for (MetadataRecord record : replayedEntry.records()) {
            if (record.hasBrokerUnfenced())
                check(record.getBrokerUnfenced());
        }
    }

    private void check(BrokerUnfenced event) {
        for (ModelBroker each : brokers) {
            ModelBroker.Incarnation incarnation = each.incarnation();
            if (incarnation == null || each.id != event.getBrokerId()
                    || incarnation.epoch() != event.getBrokerEpoch())
                continue;
            BrokerImage itself = incarnation.image().brokers().broker(each.id);
            ReplayedEntry.require(itself != null && itself.epoch() == event.getBrokerEpoch(),
                    "%s is unfenced, and knows itself as %s", incarnation, itself);
        }
    }
}
