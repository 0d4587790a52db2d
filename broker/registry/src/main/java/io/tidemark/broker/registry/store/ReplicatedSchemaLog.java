package io.tidemark.broker.registry.store;

import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.broker.produce.AppendCondition;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.config.key.ListenerKeys;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes {@code _schemas} as a client of its leader, so a broker needs no replica of it. Owned by the
 * metadata's shard.
 */
public final class ReplicatedSchemaLog implements SchemaLog {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedSchemaLog.class);
    private static final int MAX_WAIT_MS = 2_000;
    /** The shortest interruption after which the log is read again, however briefly it keeps tombstones. */
    private static final int MIN_RELOAD_GAP_MS = 10_000;

    /**
     * How far the log has been read.
     *
     * @param lastEpoch the leader epoch of the last batch, by which a leader detects a diverged reader
     */
    private record Cursor(Place place, int lastEpoch, long readAtMs) {}

    private final BrokerContext context;
    private final SchemaTopic topic;
    // A connection answers in order, and fetches and appends wait.
    private final Peers fetches;
    private final Peers queries;
    private final Peers appends;
    private @Nullable Cursor cursor;
    private CompletableFuture<Boolean> metadataChanged = CompletableFuture.completedFuture(true);
    private volatile Errors readError = Errors.NONE;

    public ReplicatedSchemaLog(BrokerContext context) {
        this.context = context;
        topic = new SchemaTopic(context);
        if (context.config().get(ListenerKeys.HTTP_LISTENER).isPresent())
            topic.defineForAutoCreation();
        fetches = context.peers().get();
        queries = context.peers().get();
        appends = context.peers().get();
    }

    SchemaTopic topic() {
        return topic;
    }

    /** Returns the error of the last fetch that was answered. Safe on any thread. */
    Errors readError() {
        return readError;
    }

    public void onMetadataChange() {
        metadataChanged.complete(true);
    }

    @Override
    public void rewind() {
        cursor = null;
    }

    @Override
    public CompletableFuture<Chunk> next() {
        SchemaLeader leader = topic.leader();
        Cursor from = cursor;
        if (leader == null)
            return withoutTopic();
        if (from == null || !from.place().topicId().equals(leader.topicId()))
            return first(leader);
        // Barriers wait for the first response of a new leader.
        int maxWaitMs = from.place().leaderEpoch() == leader.epoch() ? MAX_WAIT_MS : 0;
        return leader.fetch(fetches, from.place().offset(), from.lastEpoch(), maxWaitMs).thenComposeAsync(
                fetched -> mustReload(from, fetched) ? first(leader)
                        : CompletableFuture.completedFuture(advance(leader, from, fetched, false)),
                context.metadataShard());
    }

    private CompletableFuture<Chunk> withoutTopic() {
        Chunk empty = new Chunk(MemoryRecords.EMPTY, Place.NO_TOPIC, true, true);
        if (cursor != null && cursor.place().equals(Place.NO_TOPIC)) {
            metadataChanged = new CompletableFuture<>();
            return metadataChanged
                    .thenApply(_ -> new Chunk(MemoryRecords.EMPTY, Place.NO_TOPIC, false, true));
        }
        if (cursor != null)
            LOG.warn("The topic {} was deleted, and the schema registry is empty; restore it with"
                    + " 'tidemark schemas import'",
                    SchemaTopic.NAME);
        cursor = startingAt(Place.NO_TOPIC);
        return CompletableFuture.completedFuture(empty);
    }

    private CompletableFuture<Chunk> first(SchemaLeader leader) {
        // The log begins at 0 unless retention has deleted records. The fetch reports any error.
        return leader.listOffset(fetches, ListOffsetsRequest.EARLIEST_TIMESTAMP)
                .exceptionally(_ -> leader.at(0))
                .thenApply(this::startingAt)
                .thenCompose(start -> leader.fetch(fetches, start.place().offset(), start.lastEpoch(), 0)
                        .thenApplyAsync(fetched -> advance(leader, start, fetched, true),
                                context.metadataShard()));
    }

    private Cursor startingAt(Place place) {
        return new Cursor(place, RecordBatch.NO_PARTITION_LEADER_EPOCH, context.clock().monotonicMs());
    }

    private boolean mustReload(Cursor from, PartitionData fetched) {
        if (fetched.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()
                || FetchResponse.isDivergingEpoch(fetched)) {
            LOG.error("Reloading the schema registry: {} has lost records near offset {}", SchemaTopic.NAME,
                    from.place().offset());
            return true;
        }
        // Compaction may have removed tombstones that this node has not read.
        return fetched.highWatermark() > from.place().offset() && context.clock().monotonicMs()
                - from.readAtMs() > Math.max(MIN_RELOAD_GAP_MS, topic.tombstoneRetentionMs() / 2);
    }

    private Chunk advance(SchemaLeader leader, Cursor from, PartitionData fetched, boolean isFirst) {
        readError = Errors.forCode(fetched.errorCode());
        leader.requireSuccess(fetched.errorCode());
        MemoryRecords records = (MemoryRecords) fetched.records();
        long offset = from.place().offset();
        int lastEpoch = from.lastEpoch();
        for (RecordBatch each : records.batches()) {
            each.ensureValid();
            offset = each.nextOffset();
            lastEpoch = each.partitionLeaderEpoch();
        }
        cursor = new Cursor(leader.at(offset), lastEpoch, context.clock().monotonicMs());
        return new Chunk(records, leader.at(offset), isFirst, offset >= fetched.highWatermark());
    }

    @Override
    public CompletableFuture<Place> end() {
        Optional<String> doubt = topic.doubt();
        if (doubt.isPresent())
            return CompletableFuture.failedFuture(RegistryError.NO_LEADER.exception(doubt.get()));
        SchemaLeader leader = topic.leader();
        if (leader != null)
            return readError != Errors.NONE ? CompletableFuture.failedFuture(leader.failure(readError))
                    : leader.listOffset(queries, ListOffsetsRequest.LATEST_TIMESTAMP);
        return topic.isConfirmedMissing().thenApply(isMissing -> {
            if (!isMissing)
                throw RegistryError.NO_LEADER.exception("This broker's metadata may be out of date.");
            return Place.NO_TOPIC;
        });
    }

    @Override
    public CompletableFuture<Appended> append(Place end, List<SimpleRecord> records) {
        SchemaLeader leader = topic.leader();
        if (leader == null)
            return topic.create().thenApply(result -> {
                if (result.isRefused())
                    throw RegistryError.STORE_FAILED.exception(result.problem());
                return Appended.REFUSED;
            });
        if (topic.isMirrored())
            return CompletableFuture.failedFuture(RegistryError.NOT_PERMITTED.exception(
                    "The registry is read-only while a mirror copies " + SchemaTopic.NAME
                            + ". Make the change at the source, or run 'tidemark mirror promote' first."));
        if (!topic.isOnlyCompacted())
            return CompletableFuture.failedFuture(RegistryError.STORE_FAILED.exception(
                    "Retention would delete schemas from " + SchemaTopic.NAME
                            + ". Set its cleanup.policy to compact."));
        if (!leader.at(end.offset()).equals(end))
            return CompletableFuture.completedFuture(Appended.REFUSED);
        return leader.produce(appends, end.offset(), records).exceptionally(_ -> Errors.NETWORK_EXCEPTION)
                .thenApply(error -> outcome(leader, error));
    }

    private static Appended outcome(SchemaLeader leader, Errors error) {
        if (error == Errors.NONE)
            return Appended.COMMITTED;
        if (error == AppendCondition.NOT_MET)
            return Appended.REFUSED;
        if (RetryPolicy.isRetriable(error))
            return RetryPolicy.isBeforeAppend(error) ? Appended.REFUSED : Appended.UNKNOWN;
        throw leader.failure(error);
    }
}
