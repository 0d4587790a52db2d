package io.tidemark.broker.audit;

import io.tidemark.broker.peer.OneOffFetch;
import io.tidemark.broker.peer.Peers;
import io.tidemark.common.audit.AuditPosition;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.jspecify.annotations.Nullable;

/** Finds the last committed event about the metadata, as a client of this broker. Owned by the metadata's shard. */
record TrailEndReader(TrailContext context, Peers peers) {
    private static final short LIST_OFFSETS_VERSION = 7;
    private static final int TIMEOUT_MS = 10_000;

    /**
     * The end of the committed records.
     *
     * @param last the position of the last event; empty if retention has removed all
     */
    record End(long offset, Optional<AuditPosition> last) {}

    /** Passes on the end in one leader epoch, or else why it is unknown; either on the shard. */
    void read(TopicIdPartition partition, int leaderEpoch, Consumer<End> done, Consumer<String> failed) {
        ListOffsetsRequestData request = new ListOffsetsRequestData()
                .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setTopics(List.of(new ListOffsetsTopic().setName(partition.topic())
                        .setPartitions(
                                List.of(new ListOffsetsPartition().setPartitionIndex(partition.partition())
                                        .setCurrentLeaderEpoch(leaderEpoch)
                                        .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP)))));
        Search search = new Search(this, partition, leaderEpoch, done, failed);
        send(LIST_OFFSETS_VERSION, request, failed, response -> {
            var found = ((ListOffsetsResponseData) response).topics().getFirst().partitions().getFirst();
            return found.errorCode() == Errors.NONE.code()
                    ? () -> search.before(found.offset(), found.offset())
                    : () -> failed.accept(Errors.forCode(found.errorCode()).name());
        });
    }

    /** @param parse runs while the response's records are valid, and returns the next step */
    private void send(short version, ApiMessage request, Consumer<String> failed,
            Function<ApiMessage, Runnable> parse) {
        peers.send(context.nodeId(), version, request, TIMEOUT_MS, response -> context.shard()
                .dispatch(response == null ? () -> failed.accept("no response") : parse.apply(response),
                        () -> {}));
    }

    /** Reads backwards, since an operator may have appended a transaction marker after the last event. */
    private record Search(TrailEndReader reader, TopicIdPartition partition, int leaderEpoch,
            Consumer<End> done,
            Consumer<String> failed) {
        void before(long offset, long endOffset) {
            if (offset == 0) {
                done.accept(new End(endOffset, Optional.of(AuditPosition.NONE)));
                return;
            }
            OneOffFetch fetch = OneOffFetch.asConsumer(1, IsolationLevel.READ_UNCOMMITTED).add(partition,
                    offset - 1, leaderEpoch, RecordBatch.NO_PARTITION_LEADER_EPOCH);
            reader.send(OneOffFetch.VERSION, fetch.request(), failed,
                    response -> next(OneOffFetch.onlyResult(response), endOffset));
        }

        private Runnable next(@Nullable PartitionData fetched, long endOffset) {
            Errors error = fetched == null ? Errors.THROTTLING_QUOTA_EXCEEDED
                    : Errors.forCode(fetched.errorCode());
            if (error == Errors.OFFSET_OUT_OF_RANGE)
                return () -> done.accept(new End(endOffset, Optional.empty()));
            if (fetched == null || error != Errors.NONE)
                return () -> failed.accept(error.name());
            RecordBatch batch = OneOffFetch.copyOf(fetched.records()).firstBatch();
            if (batch == null || !batch.isValid())
                return () -> failed.accept("its last batch cannot be read now");
            Optional<AuditPosition> last = StreamSupport.stream(batch.spliterator(), false)
                    .map(each -> TrailRecords.position(each.headers()))
                    .flatMap(Optional::stream).reduce((_, later) -> later);
            return last.isPresent() ? () -> done.accept(new End(endOffset, last))
                    : () -> before(batch.baseOffset(), endOffset);
        }
    }
}
