package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.ResultWaiter;
import io.tidemark.broker.mirror.port.SourceConnector;
import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.broker.mirror.verify.ComparedLog;
import io.tidemark.broker.peer.OneOffFetch;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.cursor.BatchCursor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A partition at the source, read for a verification over connections of its own. */
public final class SourcePartitionLog implements ComparedLog {
    private static final int FETCH_BYTES = 1 << 20;
    private static final int MAX_WAIT_MS = 500;
    private static final int MAX_THROTTLE_STEP_MS = 1_000;

    private final Shard shard;
    private final ResultWaiter waiter;
    private final SourceAdmin source;
    private final TopicPartition partition;
    private final boolean isCompacted;
    private final IntToLongFunction throttle;
    private int leader = -1;

    /**
     * Connects with the first read.
     *
     * @param isCompacted whether its cleanup policy compacts it now
     * @param throttle counts the bytes of a response, and returns how many milliseconds the next fetch must wait
     */
    public SourcePartitionLog(Shard shard, SourceConnector connector, ResultWaiter waiter,
            MirrorChanged mirror,
            TopicPartition partition, boolean isCompacted, IntToLongFunction throttle) {
        this.shard = shard;
        this.waiter = waiter;
        this.partition = partition;
        this.isCompacted = isCompacted;
        this.throttle = throttle;
        source = new SourceAdmin(shard, connector, waiter, mirror);
    }

    @Override
    public LogEnds ends() {
        MetadataResponseTopic topic = source.topic(partition.topic());
        topic.partitions().removeIf(each -> each.partitionIndex() != partition.partition());
        if (topic.partitions().isEmpty())
            throw new SyncFailure("The source does not list " + partition + ".");
        leader = topic.partitions().getFirst().leaderId();
        return new SourceLogs(source, List.of(topic)).ends(partition);
    }

    @Override
    public LogPiece read(long offset) {
        if (leader < 0)
            ends();
        SourceAdmin.Broker broker = source.broker(leader);
        OneOffFetch fetch = OneOffFetch.asConsumer(FETCH_BYTES, IsolationLevel.READ_COMMITTED)
                .waitingUpTo(MAX_WAIT_MS).add(partition, offset);
        PartitionData data = source.await(broker.send(fetch.request(),
                response -> Optional.ofNullable(OneOffFetch.onlyResult(response))
                        .map(result -> result.setRecords(OneOffFetch.copyOf(result.records())))))
                .orElse(null);
        // A source that enforces a quota leaves the partition out.
        if (data == null)
            return ServedBatches.none();
        if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code())
            return new DeletedBelow(ends().logStartOffset());
        SyncFailure.requireSuccess(data.errorCode(), "records", "Read");
        ByteBuffer bytes = ((MemoryRecords) data.records()).buffer();
        for (long waitMs = throttle.applyAsLong(bytes.remaining()); waitMs > 0; waitMs = throttle
                .applyAsLong(0))
            pause(Math.min(waitMs, MAX_THROTTLE_STEP_MS));
        // As when copying, only Kafka proves a gap by an empty response.
        if (!bytes.hasRemaining() && isCompacted && data.preferredReadReplica() < 0
                && broker.connection().isKafka())
            return new EmptyBelow(data.lastStableOffset());
        return new ServedBatches(BatchCursor.of(data));
    }

    @Override
    public void pause(long ms) {
        waiter.pause(shard, ms);
    }

    @Override
    public void close() {
        source.close();
    }
}
