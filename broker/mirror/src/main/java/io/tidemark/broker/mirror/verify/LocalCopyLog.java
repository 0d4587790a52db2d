package io.tidemark.broker.mirror.verify;

import io.tidemark.broker.mirror.port.ResultWaiter;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.partition.LeaderMirroring;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.ConsumerLocation;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.protocol.Errors;

/** The copy on this broker, for as long as it leads in one epoch. */
public record LocalCopyLog(ReplicaHost host, TopicIdPartition id, int leaderEpoch,
        ResultWaiter waiter) implements ComparedLog {
    private static final int READ_BYTES = 256 << 10;
    private static final int LOAD_POLL_MS = 5;

    /** How often one read asks again for records that are being loaded from a disk. */
    private static final int MAX_LOAD_POLLS = 50;

    /** All verifications together get the turns of one consumer at a disk. */
    private static final FetchReader READER = new FetchReader.Consumer(true, true, ConsumerLocation.UNKNOWN,
            -2);

    @Override
    public LogEnds ends() {
        return onShard(0, partition -> new LogEnds(partition.log().logStartOffset(),
                partition.log().lastStableOffset(), partition.log().highWatermark()));
    }

    @Override
    public LogPiece read(long offset) throws IOException {
        PartitionFetch fetch = new PartitionFetch(READER, offset, leaderEpoch, PartitionFetch.NO_EPOCH,
                READ_BYTES);
        FetchedPartition fetched = onShard(0, partition -> partition.fetch(fetch, true));
        for (int polls = 0; polls < MAX_LOAD_POLLS && fetched.isLoading(); polls++)
            fetched = onShard(LOAD_POLL_MS, partition -> partition.fetch(fetch, true));
        if (fetched.error() == Errors.OFFSET_OUT_OF_RANGE && offset < fetched.logStartOffset())
            return new DeletedBelow(fetched.logStartOffset());
        if (fetched.error() != Errors.NONE)
            throw new IOException("Failed to read the copy: " + fetched.error() + ".");
        LogRegion region = fetched.records();
        if (region == null)
            return new ServedBatches(ByteBuffer.allocate(0), List.of());
        return new ServedBatches(copyAndRelease(region), fetched.aborted().stream().map(
                each -> new AbortedTransaction().setProducerId(each.producerId())
                        .setFirstOffset(each.firstOffset()))
                .toList());
    }

    /** Reads in slices, since the JDK keeps a direct buffer as large as a thread's largest read. */
    private static ByteBuffer copyAndRelease(LogRegion region) throws IOException {
        try {
            ByteBuffer bytes = ByteBuffer.allocate(region.bytes());
            while (bytes.hasRemaining())
                region.read(bytes, bytes.position(), Math.min(READ_BYTES, bytes.remaining()));
            return bytes.flip();
        } finally {
            region.release();
        }
    }

    @Override
    public void pause(long ms) {
        waiter.pause(shard(), ms);
    }

    private Shard shard() {
        return host.of(id.topicPartition()).shard();
    }

    private <T> T onShard(long delayMs, Function<Partition, T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        shard().schedule(delayMs, () -> host.dispatch(id.topicPartition(), on -> {
            if (!(on.find(id) instanceof PartitionLookup.Hosted(Partition partition))
                    || !isCopying(partition)) {
                result.completeExceptionally(new IOException("This broker no longer leads the copy."));
            } else {
                T value = task.apply(partition);
                if (!result.complete(value) && value instanceof FetchedPartition unread)
                    unread.release();
            }
        }, () -> result.completeExceptionally(new IOException("This broker is overloaded or stopping."))));
        return waiter.await(result);
    }

    private boolean isCopying(Partition partition) {
        LeaderMirroring leader = partition.mirroring();
        return leader != null && leader.isLeading() && leader.leaderEpoch() == leaderEpoch;
    }
}
