package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.BrokerLogDirectoriesChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.decision.DecisionContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * Removes a broker from ISRs and leadership where its replica is in a log directory that failed while the broker runs
 * (KIP-858). The first record makes the directories offline, so that no other decision uses replicas there; then the
 * sweep visits its partitions and changes those whose replica is known to be there ({@link AssignReplicasToDirs}).
 * Repeating it changes nothing more. It ends early when the broker is unregistered or re-registered.
 */
public final class LoseDirectoriesSweep extends BrokerSweep {
    private final Set<Uuid> offline;

    public LoseDirectoriesSweep(int brokerId, long brokerEpoch, Set<Uuid> offline) {
        super(brokerId, brokerEpoch);
        this.offline = Set.copyOf(offline);
    }

    @Override
    protected List<MetadataRecord> advance(ClusterImage image, BrokerImage broker, DecisionContext context) {
        List<MetadataRecord> records = new ArrayList<>();
        ClusterImage after = image;
        if (broker.logDirectories().stream().anyMatch(offline::contains)) {
            records.add(event(broker));
            after = image.replay(records, image.endOffset()).after();
        }
        PartitionDecisions partitions = new PartitionDecisions(after, context);
        records.addAll(walk.step(after.topics(), context, (topic, partition, was) -> isAffected(was)
                ? partitions.record(topic, partition, was, RequestedChange.none(was))
                : null));
        return records;
    }

    private MetadataRecord event(BrokerImage broker) {
        BrokerLogDirectoriesChanged.Builder event = BrokerLogDirectoriesChanged.newBuilder()
                .setBrokerId(brokerId)
                .setBrokerEpoch(brokerEpoch);
        broker.logDirectories().stream().filter(each -> !offline.contains(each))
                .forEach(each -> event.addLogDirectories(UuidValues.of(each)));
        return MetadataRecord.newBuilder().setBrokerLogDirectoriesChanged(event).build();
    }

    private boolean isAffected(PartitionImage was) {
        return !was.directories().isUnknown() && offline.contains(was.directory(brokerId))
                && (was.isr().contains(brokerId) || was.leader() == brokerId);
    }

    @Override
    public String toString() {
        return "removing the replicas of broker " + brokerId + " of epoch " + brokerEpoch
                + " in the offline directories " + offline;
    }
}
