package io.tidemark.broker.sim.link;

import io.tidemark.broker.fetch.FetchKey;
import io.tidemark.broker.fetch.FetchSession;
import io.tidemark.broker.fetch.FetchSessionFactory;
import io.tidemark.broker.fetch.PipelineFields;
import io.tidemark.broker.fetch.ShardHints;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.sim.ConnectionEvents;
import io.tidemark.sim.SimulatedConnection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.jspecify.annotations.Nullable;

/**
 * Handles a follower's connection at the leader, like the Fetch API: one request at a time, with a session, and a
 * waiting fetch that completes as soon as another request arrives behind it. The sessions are the product's.
 */
public final class SimulatedFetchHandler implements ConnectionEvents {
    private static final int HIGH_WATERMARK_WAIT_MS = 500;

    private final SimulatedConnection connection;
    private final Shard shard;
    private final FetchSessionFactory factory;
    private final Deque<SimulatedLink.Request> requests = new ArrayDeque<>();
    private final int sessionId;
    private final BiConsumer<SimulatedLink.Request, Runnable> admission;
    private boolean isClosed;
    private @Nullable FetchSession session;
    private int nextEpoch;

    /**
     * @param sessionId for the sessions on this connection; unique among connections
     * @param admission runs the handling of each request, now or later, in their order
     */
    public SimulatedFetchHandler(SimulatedConnection connection, Shard shard, FetchSessionFactory factory,
            int sessionId, BiConsumer<SimulatedLink.Request, Runnable> admission) {
        this.admission = admission;
        this.connection = connection;
        this.shard = shard;
        this.factory = factory;
        this.sessionId = sessionId;
    }

    @Override
    public void onMessage(Object message) {
        SimulatedLink.Request request = (SimulatedLink.Request) message;
        admission.accept(request, () -> handle(request));
    }

    private void handle(SimulatedLink.Request request) {
        if (isClosed)
            return;
        requests.add(request);
        if (requests.size() == 1)
            processNext();
        else if (session != null)
            session.forceComplete();
    }

    @Override
    public void onClosed(String reason) {
        isClosed = true;
        if (session != null)
            session.close();
        session = null;
    }

    private void processNext() {
        SimulatedLink.Request next = requests.peek();
        if (next == null)
            return;
        if (next.body() instanceof FetchRequestData fetch)
            fetch(fetch);
        else
            respond(new ApiVersionsResponseData());
    }

    private void respond(org.apache.kafka.common.protocol.ApiMessage response) {
        connection.send(response, response instanceof FetchResponseData fetched ? recordBytes(fetched) : 0);
        requests.remove();
        processNext();
    }

    private static int recordBytes(FetchResponseData response) {
        int bytes = 0;
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponseData.PartitionData each : topic.partitions())
                bytes += each.records().sizeInBytes();
        }
        return bytes;
    }

    private void fetch(FetchRequestData request) {
        if (new FetchMetadata(request.sessionId(), request.sessionEpoch()).isFull())
            begin();
        else if (session == null || request.sessionId() != sessionId || request.sessionEpoch() != nextEpoch) {
            respond(new FetchResponseData().setErrorCode(Errors.INVALID_FETCH_SESSION_EPOCH.code()));
            return;
        } else
            nextEpoch++;
        FetchSession open = session;
        if (open == null)
            throw new AssertionError("no session");
        request.forgottenTopicsData().forEach(topic -> topic.partitions()
                .forEach(number -> open.drop(new FetchKey(topic.topicId(), "", number))));
        putAll(request, open);
        open.fetch(new FetchParams(request.minBytes(), request.maxBytes(), request.maxWaitMs(),
                Math.min(request.maxWaitMs(), HIGH_WATERMARK_WAIT_MS), true,
                PipelineFields.inFlight(request)),
                answers -> {
                    FetchResponseData response = response(answers);
                    ShardHints.addTo(response, request, open);
                    respond(PipelineFields.answer(request, response, answers));
                });
        if (requests.size() > 1)
            open.forceComplete();
    }

    private void begin() {
        if (session != null)
            session.close();
        session = factory.create(shard);
        nextEpoch = 1;
    }

    private static void putAll(FetchRequestData request, FetchSession open) {
        for (FetchRequestData.FetchTopic topic : request.topics()) {
            for (FetchRequestData.FetchPartition each : topic.partitions())
                open.put(new FetchKey(topic.topicId(), "", each.partition()),
                        new PartitionFetch(reader(request.replicaState(), each),
                                each.fetchOffset(), each.currentLeaderEpoch(), each.lastFetchedEpoch(),
                                each.partitionMaxBytes()));
        }
    }

    private static FetchReader reader(FetchRequestData.ReplicaState replica,
            FetchRequestData.FetchPartition partition) {
        if (replica.replicaId() == FetchRequest.DEBUGGING_CONSUMER_ID)
            return new FetchReader.Repair();
        return new FetchReader.Follower(replica.replicaId(), replica.replicaEpoch(),
                partition.logStartOffset(), partition.highWatermark(),
                partition.partitionMaxBytes() != FetchReader.Follower.NO_ROOM);
    }

    private FetchResponseData response(List<FetchSession.SessionResult> answers) {
        FetchResponseData response = new FetchResponseData().setSessionId(sessionId);
        for (FetchSession.SessionResult each : answers) {
            FetchResponseData.PartitionData data = partition(each.key().partition(), each.partition());
            requireWholeBatches(data);
            response.responses().add(new FetchResponseData.FetchableTopicResponse()
                    .setTopicId(each.key().topicId()).setPartitions(List.of(data)));
        }
        return response;
    }

    /** A follower discards a partial batch, which has taken its share of the link for nothing. */
    private static void requireWholeBatches(FetchResponseData.PartitionData data) {
        MemoryRecords records = (MemoryRecords) data.records();
        if (records.validBytes() < records.sizeInBytes())
            throw new AssertionError(
                    "a follower was sent a partial batch of partition " + data.partitionIndex());
    }

    /** Returns a partition's part of a response, and releases its records. */
    public static FetchResponseData.PartitionData partition(int number, FetchedPartition fetched) {
        LogRegion region = fetched.records();
        FetchResponseData.PartitionData data = new FetchResponseData.PartitionData().setPartitionIndex(number)
                .setErrorCode(fetched.error().code()).setHighWatermark(fetched.highWatermark())
                .setLogStartOffset(fetched.logStartOffset())
                .setRecords(region == null ? MemoryRecords.EMPTY
                        : MemoryRecords.readableRecords(History.bytes(region)));
        EpochEndOffset diverging = fetched.diverging();
        if (diverging != null)
            data.setDivergingEpoch(new FetchResponseData.EpochEndOffset().setEpoch(diverging.leaderEpoch())
                    .setEndOffset(diverging.endOffset()));
        return data;
    }
}
