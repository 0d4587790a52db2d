package io.tidemark.broker.status;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a broker's replicas have been in sync once since its start. A rolling restart that went on earlier could
 * leave partitions below {@code min.insync.replicas}. Replicas that fall behind later do not count, since one slow
 * leader would make all its followers unready. Updated by the shard that applies the metadata; read by any thread.
 */
public final class InitialCatchUp {
    private static final Logger LOG = LoggerFactory.getLogger(InitialCatchUp.class);

    private final int brokerId;
    private long brokerEpoch = -1;
    private boolean isComplete;
    private volatile long behind;

    public InitialCatchUp(int brokerId) {
        this.brokerId = brokerId;
    }

    public void onRegistered(long epoch) {
        brokerEpoch = epoch;
    }

    /** Applies a change of the metadata; the first one must start from the empty image. */
    public void onDelta(ClusterDelta delta) {
        if (isComplete)
            return;
        long before = behind;
        behind = before + delta.topics().values().stream().mapToLong(this::difference).sum();
        BrokerImage self = delta.after().brokers().broker(brokerId);
        isComplete = behind == 0 && self != null && self.epoch() == brokerEpoch && !self.isFenced();
        if (isComplete && before > 0)
            LOG.info("The replicas of this broker have caught up");
    }

    private long difference(TopicDelta topic) {
        IntStream partitions = topic.isDeleted()
                ? IntStream.range(0, Objects.requireNonNull(topic.before()).partitions().size())
                : topic.changedPartitions();
        return partitions.map(each -> count(topic.after(each)) - count(topic.before(each))).sum();
    }

    /** A partition without a leader has nothing to catch up with. */
    private int count(@Nullable PartitionImage partition) {
        return partition != null && partition.hasLeader()
                && PartitionTrouble.BY_METADATA.isOutOfSync(partition, brokerId) ? 1 : 0;
    }

    /** Returns a sentence while replicas are behind. */
    public Optional<String> notReadyBecause() {
        long replicas = behind;
        return replicas == 0 ? Optional.empty()
                : Optional.of("Replicas that have not caught up since the start: " + replicas + ".");
    }
}
