package io.tidemark.broker.mirror;

import io.tidemark.broker.mirror.copy.MirrorCopies;
import io.tidemark.broker.mirror.port.ResultWaiter;
import io.tidemark.broker.mirror.port.SourceConnector;
import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.broker.mirror.sync.SourcePartitionLog;
import io.tidemark.broker.mirror.verify.ComparedLog;
import io.tidemark.broker.mirror.verify.CopyVerifier;
import io.tidemark.broker.mirror.verify.LocalCopyLog;
import io.tidemark.broker.mirror.verify.LogComparison;
import io.tidemark.broker.mirror.verify.LogComparison.Cleanup;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyVerification;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.system.BoundedPool;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.config.TopicConfig;

/** Connects the verifier to this broker's logs and to the sources, and starts its work in the background. Thread-safe. */
final class Verifications {
    private static final int THREADS = 2;
    private static final int MAX_WAITING = 10_000;
    private static final int TICK_MS = 5_000;

    /** A comparison keeps one suspect key, of about 140 bytes, for so much heap. */
    private static final int HEAP_BYTES_PER_KEY = 4_096;
    private static final int MAX_KEYS = 4_000_000;

    private final BrokerContext broker;
    private final MirrorCopies copies;
    private final SourceConnector connector;
    private final CopyVerifier verifier;
    private volatile boolean isClosed;

    /** Called on the metadata shard. */
    Verifications(BrokerContext broker, MirrorCopies copies, SourceConnector connector, FaultHandler faults) {
        this.broker = broker;
        this.copies = copies;
        this.connector = connector;
        verifier = new CopyVerifier(broker.clock(),
                new BoundedPool("mirror-verify", THREADS, MAX_WAITING, faults), this::compare);
        broker.metadataShard().schedule(TICK_MS, this::tick);
    }

    CopyVerifier verifier() {
        return verifier;
    }

    private void tick() {
        if (isClosed)
            return;
        broker.metadataShard().schedule(TICK_MS, this::tick);
        ClusterImage image = broker.images().get();
        verifier.retain(image);
        image.mirrors().byName().keySet().forEach(name -> copies.progress(name, all -> verifier.review(name,
                all.stream().filter(each -> each.getGaps().getObserved()).toList(),
                CopyVerifier.Demand.BACKGROUND)));
    }

    private CopyVerification compare(String mirror, CopyProgress copy) throws IOException {
        TopicIdPartition id = new TopicIdPartition(UuidValues.toUuid(copy.getTopicId()), copy.getPartition(),
                copy.getTopic());
        ShardReplicas host = broker.replicas().of(id.topicPartition());
        List<String> policy = broker.images().settings().of(id.topic()).get(TopicKeys.CLEANUP_POLICY);
        Cleanup cleanup = !copy.getGaps().getCompacted() ? Cleanup.DELETE
                : policy.contains(TopicConfig.CLEANUP_POLICY_DELETE) ? Cleanup.COMPACT_AND_DELETE
                        : Cleanup.COMPACT;
        try (ComparedLog source = new SourcePartitionLog(host.shard(), connector, ResultWaiter.BLOCKING,
                running(mirror),
                id.topicPartition(), policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT),
                bytes -> copies.throttle(running(mirror).getName(), bytes))) {
            return new LogComparison(
                    new LocalCopyLog(broker.replicas(), id, copy.getLeaderEpoch(), ResultWaiter.BLOCKING),
                    source, cleanup,
                    Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_KEY, 1, MAX_KEYS)).run();
        }
    }

    /** Returns a mirror's definition, or throws if it must no longer read from its source. */
    private MirrorChanged running(String name) {
        MirrorChanged mirror = broker.images().get().mirrors().mirror(name);
        if (isClosed || mirror == null || mirror.getPaused() || mirror.getEnded())
            throw new SyncFailure("The mirror is paused or has ended, or the node is stopping.");
        return mirror;
    }

    void close() {
        isClosed = true;
    }
}
