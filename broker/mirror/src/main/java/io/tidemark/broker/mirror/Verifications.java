package io.tidemark.broker.mirror;

import io.tidemark.broker.mirror.copy.MirrorCopies;
import io.tidemark.broker.mirror.port.ResultWaiter;
import io.tidemark.broker.mirror.port.SourceConnector;
import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.broker.mirror.sync.SourcePartitionLog;
import io.tidemark.broker.mirror.verify.ComparedLog;
import io.tidemark.broker.mirror.verify.CopyVerifier;
import io.tidemark.broker.mirror.verify.LogComparison;
import io.tidemark.broker.mirror.verify.LogComparison.Cleanup;
import io.tidemark.broker.replica.LocalLeader;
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
import io.tidemark.replication.cursor.AbortedRanges;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.fetch.LeaderReader.Deleted;
import io.tidemark.replication.fetch.LeaderReader.Found;
import io.tidemark.replication.fetch.LeaderReader.Pending;
import io.tidemark.replication.fetch.LeaderReader.Read;
import io.tidemark.replication.fetch.LeaderReader.Refused;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.request.ConsumerLocation;
import io.tidemark.replication.request.FetchReader;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.Errors;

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
                    new LocalCopy(new LocalLeader(broker.replicas(), id, copy.getLeaderEpoch())),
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

    /** The copy on this broker, for as long as it leads in one epoch. */
    private record LocalCopy(LocalLeader leader) implements ComparedLog {
        /** How often one read asks again for records that are being loaded from a disk. */
        private static final int MAX_LOAD_POLLS = 50;

        /** All verifications together get the turns of one consumer at a disk. */
        private static final FetchReader.Consumer READER = new FetchReader.Consumer(true, true,
                ConsumerLocation.UNKNOWN, -2);

        @Override
        public LogEnds ends() {
            CompletableFuture<LogEnds> ends = new CompletableFuture<>();
            leader.dispatch(reader -> {
                PartitionLog log = reader.partition().log();
                ends.complete(new LogEnds(log.logStartOffset(), log.lastStableOffset(), log.highWatermark()));
            }, error -> ends.completeExceptionally(failure(error)));
            return ResultWaiter.BLOCKING.await(ends);
        }

        @Override
        public LogPiece read(long offset) throws IOException {
            Read read = leader.read(READER, offset,
                    (pending, polls) -> pending.isLoading() && polls < MAX_LOAD_POLLS,
                    ResultWaiter.BLOCKING::await);
            try {
                return switch (read) {
                    case Found found -> new ServedBatches(
                            BatchCursor.of(found.region().copy(), AbortedRanges.ofIndex(found.aborted())));
                    case Deleted(long start) -> new DeletedBelow(start);
                    case Pending _ -> ServedBatches.none();
                    case Refused(Errors error) -> throw failure(error);
                };
            } finally {
                read.release();
            }
        }

        private static IOException failure(Errors error) {
            return new IOException(switch (error) {
                case NOT_LEADER_OR_FOLLOWER, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH ->
                    "This broker no longer leads the copy.";
                case REQUEST_TIMED_OUT -> "This broker is overloaded or stopping.";
                default -> "Failed to read the copy: " + error + ".";
            });
        }

        @Override
        public void pause(long ms) {
            ResultWaiter.BLOCKING.pause(leader.replicas().of(leader.id().topicPartition()).shard(), ms);
        }
    }
}
