package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.BrokerRegistered;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.call.SyncedReplicas;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Registers a process as a broker, after removing the previous incarnation from ISRs and leadership. If that one
 * stopped uncleanly, it is removed from the eligible leader replicas as well (KIP-966), since it may lack its last
 * records, except where its log shows that it was synced. Replicas in a log directory that is missing now are lost: the broker is not the last known leader of those
 * partitions either, and they get another directory. Where the directory of a replica is not known, it may be a missing
 * one, which counts as an unclean stop; if all directories of the previous incarnation are missing, the replica is
 * lost.
 *
 * <p>From before the first step until after the last one the broker has to be in {@link DecisionContext#leaving}. The
 * sweep ends early, without a record, when another process was registered with that id meanwhile, or the broker was
 * unregistered: {@link #isOvertaken} returns true then. Where nothing has to be removed it takes one step.
 */
public final class RegisterBrokerSweep implements Sweep {
    /** The epoch where no broker with that id is registered. */
    private static final long NONE = -1;

    private final BrokerRegistered registration;
    private final boolean stoppedCleanly;
    private final SyncedReplicas synced;
    private final long replacedEpoch;
    private final int brokerId;
    private final Set<Uuid> directories = new HashSet<>();

    /** Whether a directory of the previous incarnation is missing. */
    private final boolean lacksDirectory;

    /** Whether all directories of the previous incarnation are missing. */
    private final boolean lacksAll;

    private final PartitionWalk walk;
    private boolean done;
    private long brokerEpoch = NONE;

    /**
     * Creates the sweep. The epoch in the registration may be too small by the time of the last step, which then uses
     * the next free one: see {@link #brokerEpoch}.
     *
     * @param image the newest image; its registration of the broker, if any, is replaced
     * @param registration the event, with the broker fenced
     * @param stoppedCleanly whether the process proved that the previous incarnation, with the replaced epoch, stopped
     *     cleanly, with all its log directories
     * @param synced the replicas that have lost no records even if it did not
     */
    public RegisterBrokerSweep(ClusterImage image, BrokerRegistered registration, boolean stoppedCleanly,
            SyncedReplicas synced) {
        this.synced = synced;
        this.registration = registration;
        this.stoppedCleanly = stoppedCleanly;
        brokerId = registration.getBrokerId();
        walk = PartitionWalk.ofBroker(brokerId);
        replacedEpoch = epoch(image);
        registration.getLogDirectoriesList().forEach(each -> directories.add(UuidValues.toUuid(each)));
        BrokerImage before = image.brokers().broker(brokerId);
        List<Uuid> had = before == null ? List.of() : before.logDirectories();
        lacksDirectory = !directories.containsAll(had);
        lacksAll = lacksDirectory && Collections.disjoint(directories, had);
    }

    /** Creates the sweep for a broker without synced replicas. */
    public RegisterBrokerSweep(ClusterImage image, BrokerRegistered registration, boolean stoppedCleanly) {
        this(image, registration, stoppedCleanly, SyncedReplicas.NONE);
    }

    private long epoch(ClusterImage image) {
        BrokerImage broker = image.brokers().broker(brokerId);
        return broker == null ? NONE : broker.epoch();
    }

    @Override
    public List<MetadataRecord> step(ClusterImage image, DecisionContext context) {
        if (done || epoch(image) != replacedEpoch) {
            done = true;
            return List.of();
        }
        PartitionDecisions partitions = new PartitionDecisions(image, context,
                ReplicaEligibility.departing(image, context, brokerId));
        List<MetadataRecord> records = walk.step(image.topics(), context,
                (topic, partition, was) -> visit(partitions, topic, partition, was));
        if (walk.isAtEnd()) {
            done = true;
            brokerEpoch = Math.max(registration.getBrokerEpoch(), image.brokers().lastEpoch() + 1);
            if (!stoppedCleanly || lacksDirectory)
                records.addAll(KeptPartitions.suspect(image, brokerId, lacksAll));
            records.add(MetadataRecord.newBuilder()
                    .setBrokerRegistered(registration.toBuilder().setBrokerEpoch(brokerEpoch))
                    .build());
        }
        return records;
    }

    private @Nullable MetadataRecord visit(PartitionDecisions partitions, TopicImage topic, int partition,
            PartitionImage was) {
        Uuid directory = was.directory(brokerId);
        boolean isKnown = !directory.equals(Uuid.ZERO_UUID) && !ReplicaDirectories.isMark(directory);
        boolean lostLog = isKnown ? !directories.contains(directory) : lacksAll;
        boolean hasAllWrites = stoppedCleanly || synced.contains(replacedEpoch, topic.name(), partition);
        boolean mayLackRecords = lostLog || !hasAllWrites || (lacksDirectory && !isKnown);
        if (!was.isr().contains(brokerId)
                && !(mayLackRecords && was.eligibleLeaderReplicas().contains(brokerId))
                && !lostLog)
            return null;
        RequestedChange requested = mayLackRecords
                ? RequestedChange.none(was).withUncleanReplica(brokerId, lostLog) : RequestedChange.none(was);
        return partitions.record(topic, partition, was, requested);
    }

    @Override
    public boolean isDone() {
        return done;
    }

    /** Returns whether it ended without registering the broker. */
    public boolean isOvertaken() {
        return done && brokerEpoch == NONE;
    }

    /** Returns the new epoch of the broker; -1 before the last step, and if the broker was not registered. */
    public long brokerEpoch() {
        return brokerEpoch;
    }

    @Override
    public String toString() {
        return "registering broker " + brokerId + (stoppedCleanly ? "" : ", which had stopped uncleanly");
    }
}
