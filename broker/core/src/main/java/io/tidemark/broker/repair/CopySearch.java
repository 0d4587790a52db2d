package io.tidemark.broker.repair;

import io.tidemark.broker.peer.Peers;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.repair.FetchedBatches;
import io.tidemark.replication.repair.RepairRequest;
import io.tidemark.replication.repair.RepairResponse;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks one broker after the other for the batches of a damaged range. Owned by the shard. */
final class CopySearch {
    /** How long one broker may take, in milliseconds. */
    static final int TIMEOUT_MS = 5_000;

    /** How long an older release may search for the first batch that compaction has not emptied, in milliseconds. */
    private static final int MAX_WAIT_MS = 250;

    private static final short VERSION = ApiKeys.FETCH.latestVersion(false);
    private static final Logger LOG = LoggerFactory.getLogger(CopySearch.class);

    private final Shard shard;
    private final Peers peers;
    private final RepairRequest request;
    private final Iterator<Integer> remaining;
    private final Consumer<RepairResponse> callback;

    /** Whether a broker that may have a copy did not send it. */
    private boolean mayHaveCopy;

    CopySearch(Shard shard, Peers peers, RepairRequest request, CopySources sources,
            Consumer<RepairResponse> callback) {
        this.shard = shard;
        this.peers = peers;
        this.request = request;
        this.callback = callback;
        remaining = sources.live().iterator();
        mayHaveCopy = !sources.isComplete();
    }

    /** Asks the next broker, or ends the search if there is none. */
    void next() {
        if (!remaining.hasNext()) {
            callback.accept(mayHaveCopy ? new RepairResponse.Unavailable() : new RepairResponse.NoCopy());
            return;
        }
        int broker = remaining.next();
        peers.send(broker, VERSION, fetch(request.firstOffset()), TIMEOUT_MS,
                response -> onResponse(broker, response));
    }

    private FetchRequestData fetch(long offset) {
        FetchPartition partition = new FetchPartition().setPartition(request.partition().partition())
                .setFetchOffset(offset)
                .setPartitionMaxBytes(request.maxBytes());
        return new FetchRequestData()
                .setReplicaState(new ReplicaState().setReplicaId(FetchRequest.DEBUGGING_CONSUMER_ID))
                .setSessionId(FetchMetadata.INVALID_SESSION_ID)
                .setSessionEpoch(FetchMetadata.FINAL_EPOCH)
                .setMinBytes(1)
                .setMaxBytes(request.maxBytes())
                .setMaxWaitMs(MAX_WAIT_MS)
                .setTopics(List.of(new FetchTopic().setTopicId(request.partition().topicId())
                        .setPartitions(List.of(partition))));
    }

    private void onResponse(int broker, @Nullable ApiMessage response) {
        PartitionData data = partition(response);
        Errors error = errorOf(data);
        // Copied at once, since the response is valid only until this method returns.
        FetchedBatches batches = data != null && error == Errors.NONE
                && data.records() instanceof MemoryRecords records
                        ? FetchedBatches.copyOf(records.buffer(), request.endOffset())
                        : null;
        shard.execute(() -> {
            if (batches != null)
                callback.accept(
                        new RepairResponse.Batches(broker, batches.records(), batches.endOffset()));
            else if (error == Errors.NONE)
                probeEnd(broker);
            else
                failed(broker, error);
        });
    }

    /**
     * An empty response comes from a log that ends at the range, but also from one whose high watermark lags or whose
     * disk is slow. Only for the first is the next offset out of range.
     */
    private void probeEnd(int broker) {
        peers.send(broker, VERSION, fetch(request.firstOffset() + 1), TIMEOUT_MS, response -> {
            Errors error = errorOf(partition(response));
            shard.execute(() -> failed(broker, error == Errors.OFFSET_OUT_OF_RANGE ? error : Errors.NONE));
        });
    }

    private static Errors errorOf(@Nullable PartitionData data) {
        return data == null ? Errors.REQUEST_TIMED_OUT : Errors.forCode(data.errorCode());
    }

    private static @Nullable PartitionData partition(@Nullable ApiMessage response) {
        if (!(response instanceof FetchResponseData data) || data.errorCode() != Errors.NONE.code())
            return null;
        return data.responses().stream().flatMap(topic -> topic.partitions().stream()).findFirst()
                .orElse(null);
    }

    /** A replica that ends before the range is not waited for: it can get the records only from another one. */
    private void failed(int broker, Errors error) {
        LOG.debug("Failed to fetch an intact copy from broker {} for {}: {}", broker, request, error);
        mayHaveCopy |= error != Errors.CORRUPT_MESSAGE && error != Errors.OFFSET_OUT_OF_RANGE;
        next();
    }
}
