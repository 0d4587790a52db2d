package io.tidemark.controller.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ContradictingRecord;
import io.tidemark.common.metadata.image.MalformedSnapshot;
import io.tidemark.common.metadata.record.MalformedRecord;
import io.tidemark.common.metadata.record.RecordCodec;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Backoff;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CommittedEntry;
import io.tidemark.controller.call.LoadReport;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.controller.call.PullResponse;
import io.tidemark.controller.call.SnapshotChunk;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a broker's image up to date: pulls committed entries from the active controller with a long poll, replays
 * them, and pulls again. One call is in flight at a time; a late or duplicate response to an earlier call is ignored.
 * The image never goes back. Confined to one shard.
 *
 * <p>Entries are replayed in steps of a bounded size, so that other tasks of the shard can run in between. Snapshots
 * are parsed on a pool. After a malformed response the metadata is requested again as a snapshot; after several
 * malformed responses in a row the node cannot continue.
 */
final class MetadataPuller {
    /**
     * How long the controller may hold a pull without new entries, in milliseconds. Heartbeats detect a failed
     * controller or a new active one much sooner.
     */
    static final int MAX_WAIT_MS = 8_000;

    /** The same while the automatic balance expects another report of this broker's load, in milliseconds. */
    static final int MAX_WAIT_WHILE_BALANCED_MS = 2_000;

    /** The additional time until a pull fails, in milliseconds. */
    static final int ANSWER_MARGIN_MS = 1_000;

    /** The maximum number of bytes per pull. */
    static final int MAX_BYTES = 1 << 20;

    /** The number of bytes that are replayed in one task of the shard; at least one entry is. */
    static final int STEP_BYTES = 128 << 10;

    /** The maximum number of entries that are replayed in one task of the shard. */
    static final int STEP_ENTRIES = 256;

    /** The pause after a failure, in milliseconds. */
    static final int FIRST_RETRY_MS = 20;

    /** The maximum pause after failures, in milliseconds. */
    static final int MAX_RETRY_MS = 500;

    /** The number of malformed responses in a row after which the node fails. */
    static final int MAX_MALFORMED_RESPONSES = 5;

    /** The maximum number of a snapshot's chunks that wait to be parsed or are being parsed; no more are requested. */
    private static final int MAX_CHUNKS_WAITING = 2;

    /** The pause when the pool is full, in milliseconds. */
    private static final int POOL_RETRY_MS = 20;

    private static final Logger LOG = LoggerFactory.getLogger(MetadataPuller.class);

    private final Shard shard;
    private final ControllerChannel channel;
    private final Executor pool;
    private final FaultHandler faults;
    private final int nodeId;
    private final MetadataListener listener;
    private final Consumer<String> onFatal;
    private final Backoff backoff;
    private @Nullable Clock clock;
    private ClockComparison clockComparison = (_, _, _) -> {};
    private @Nullable BalanceParticipant balance;
    private final ArrayDeque<CommittedEntry> toReplay = new ArrayDeque<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private @Nullable SnapshotLoad load;
    private Shard.Timer retry = () -> {};

    /** The number of the last call; only its response counts. */
    private long lastCall;
    private boolean callInFlight;
    private boolean fromSnapshot;
    private int malformedResponses;
    private boolean closed;

    /**
     * Creates the puller of one node.
     *
     * @param pool parses snapshots
     * @param onFatal receives the reason, as a sentence, after the puller has stopped because of an error
     */
    MetadataPuller(Shard shard, ControllerChannel channel, Executor pool, FaultHandler faults,
            Randomness randomness, int nodeId, MetadataListener listener, Consumer<String> onFatal) {
        this.shard = shard;
        this.channel = channel;
        this.pool = pool;
        this.faults = faults;
        this.nodeId = nodeId;
        this.listener = listener;
        this.onFatal = onFatal;
        backoff = new Backoff(randomness, FIRST_RETRY_MS, MAX_RETRY_MS);
        channel.addListener(_ -> onControllerFound());
    }

    /** Sends the time of a clock with each pull, and passes on how far it was ahead. */
    void compare(Clock compared, ClockComparison listener) {
        clock = compared;
        clockComparison = listener;
    }

    /** Sends this broker's load along when the active controller asks for it. */
    void balance(BalanceParticipant participant) {
        balance = participant;
    }

    /** The image up to the last entry that was replayed. */
    ClusterImage image() {
        return image;
    }

    /** Stops pulling and replaying. */
    void close() {
        shard.requireOwner(this);
        closed = true;
        lastCall++;
        retry.cancel();
        toReplay.clear();
        load = null;
    }

    /** Abandons the call to the previous controller and pulls from the new one. */
    private void onControllerFound() {
        lastCall++;
        callInFlight = false;
        backoff.reset();
        pull();
    }

    /** Sends a pull, unless no active controller is known or earlier work must complete first. */
    private void pull() {
        retry.cancel();
        if (closed || callInFlight || !toReplay.isEmpty() || channel.active().isEmpty())
            return;
        SnapshotLoad currentLoad = load;
        if (currentLoad != null && !currentLoad.canRequestMore())
            return;
        callInFlight = true;
        long number = ++lastCall;
        Clock compared = clock;
        long wallMs = compared == null ? 0 : compared.wallMs();
        long sentNanos = compared == null ? 0 : compared.monotonicNanos();
        channel.call(request(currentLoad, wallMs), MAX_WAIT_MS + ANSWER_MARGIN_MS, outcome -> {
            if (number != lastCall)
                return;
            if (outcome instanceof Outcome.Answered<Message>(PullResponse response))
                onExtras(response, wallMs, sentNanos);
            onOutcome(outcome);
        });
    }

    /** Passes on what a response has beside metadata. */
    private void onExtras(PullResponse response, long wallMs, long sentNanos) {
        if (response.hasClockAheadMs())
            clockComparison.onCompared(wallMs, sentNanos, response.getClockAheadMs());
        if (response.hasBalance() && balance != null)
            balance.onDirective(response.getBalance());
    }

    private PullRequest request(@Nullable SnapshotLoad currentLoad, long wallMs) {
        PullRequest.Builder request = PullRequest.newBuilder()
                .setNodeId(nodeId)
                .setEndOffset(image.endOffset())
                .setMaxWaitMs(MAX_WAIT_MS)
                .setMaxBytes(MAX_BYTES)
                .setFromSnapshot(fromSnapshot)
                .setWallClockMs(wallMs);
        if (currentLoad != null)
            request.setSnapshotEndOffset(currentLoad.endOffset).setSnapshotPosition(currentLoad.received);
        LoadReport report = balance == null ? null : balance.report();
        if (report != null)
            request.setLoad(report);
        if (balance != null && balance.reportsSoon())
            request.setMaxWaitMs(MAX_WAIT_WHILE_BALANCED_MS);
        return request.build();
    }

    private void onOutcome(Outcome<Message> outcome) {
        callInFlight = false;
        switch (outcome) {
            case Outcome.Answered<Message>(Message response) -> onAnswer((PullResponse) response);
            case Outcome.NotDone<Message> refused when !refused.isRetriable() ->
                fail("The controllers refused to send metadata: " + refused.reason());
            case Outcome.NotDone<Message> _ -> pullLater();
            case Outcome.Unknown<Message> _ -> pullLater();
        }
    }

    private void pullLater() {
        retry.cancel();
        if (!closed)
            retry = shard.schedule(backoff.nextMs(), this::pull);
    }

    private void onAnswer(PullResponse response) {
        if (response.hasSnapshot()) {
            onChunk(response.getSnapshot());
            return;
        }
        load = null;
        toReplay.addAll(response.getEntriesList());
        replayStep();
    }

    /** Replays as much as one task of the shard may, and schedules the rest. */
    private void replayStep() {
        int bytes = 0;
        for (int each = 0; each < STEP_ENTRIES && bytes < STEP_BYTES && !toReplay.isEmpty(); each++) {
            CommittedEntry entry = toReplay.remove();
            bytes += entry.getBatch().size();
            if (!replay(entry))
                return;
        }
        if (toReplay.isEmpty())
            pull();
        else
            shard.execute(this::replayStep);
    }

    /** Replays an entry. Returns false if it is malformed, in which case the rest of the response is dropped. */
    private boolean replay(CommittedEntry entry) {
        if (entry.getOffset() < image.endOffset())
            return true;
        if (entry.getOffset() > image.endOffset()) {
            onMalformedResponse("entry %d was sent, but the image ends at %d".formatted(entry.getOffset(),
                    image.endOffset()));
            return false;
        }
        try {
            long endOffset = entry.getOffset() + 1;
            publish(entry.getBatch().isEmpty() ? image.replay(List.of(), endOffset)
                    : image.replay(RecordCodec.readBatch(entry.getBatch().asReadOnlyByteBuffer()), endOffset)
                            .delta());
            return true;
        } catch (MalformedRecord e) {
            onMalformedResponse("entry " + entry.getOffset() + ": " + e.getMessage());
            return false;
        } catch (ContradictingRecord e) {
            throw faults.handleFault("The committed entry %d contradicts the metadata before it"
                    .formatted(entry.getOffset()), e);
        }
    }

    private void publish(ClusterDelta delta) {
        image = delta.after();
        malformedResponses = 0;
        fromSnapshot = false;
        backoff.reset();
        channel.onEpochSeen(image.epoch());
        listener.onDelta(delta);
    }

    private void onChunk(SnapshotChunk chunk) {
        SnapshotLoad currentLoad = load;
        boolean begins = chunk.getPosition() == 0
                && (currentLoad == null || currentLoad.received > 0
                        || currentLoad.endOffset != chunk.getEndOffset());
        if (begins) {
            load = null;
            if (chunk.getEndOffset() < image.endOffset()) {
                onMalformedResponse("a snapshot ends at %d, the image at %d".formatted(chunk.getEndOffset(),
                        image.endOffset()));
                return;
            }
            LOG.info("Loading the metadata up to offset {} from a snapshot", chunk.getEndOffset());
            currentLoad = new SnapshotLoad(image, chunk.getEndOffset());
            load = currentLoad;
        }
        if (currentLoad == null || currentLoad.endOffset != chunk.getEndOffset()
                || currentLoad.received != chunk.getPosition()) {
            onMalformedResponse("an unexpected chunk of a snapshot");
            return;
        }
        currentLoad.accept(chunk);
        pull();
    }

    /** Drops a malformed response and requests a snapshot; fails after {@value #MAX_MALFORMED_RESPONSES} in a row. */
    private void onMalformedResponse(String reason) {
        LOG.warn("Received invalid metadata from {}: {}", channel.active(), reason);
        toReplay.clear();
        load = null;
        lastCall++;
        callInFlight = false;
        fromSnapshot = true;
        malformedResponses++;
        if (malformedResponses < MAX_MALFORMED_RESPONSES)
            pullLater();
        else
            fail("The controllers sent invalid metadata " + malformedResponses
                    + " times in a row; the last error: " + reason);
    }

    private void fail(String sentence) {
        close();
        onFatal.accept(sentence);
    }

    /**
     * Loads a snapshot that arrives in chunks: they are parsed on the pool, in order, while the next one is requested,
     * and the delta to the previous image is computed there, too. A load ends when it is no longer the current one.
     */
    private final class SnapshotLoad {
        private final ClusterImage before;
        private final long endOffset;
        private final SnapshotParser parser = new SnapshotParser();
        private final ArrayDeque<ByteString> waiting = new ArrayDeque<>();

        /** The number of bytes received, which is the position of the next chunk. */
        private long received;
        private boolean complete;
        private boolean parsing;

        SnapshotLoad(ClusterImage before, long endOffset) {
            this.before = before;
            this.endOffset = endOffset;
        }

        boolean canRequestMore() {
            return !complete && waiting.size() < MAX_CHUNKS_WAITING;
        }

        /** Adds the chunk that begins at {@link #received}. */
        void accept(SnapshotChunk chunk) {
            received += chunk.getBytes().size();
            complete = chunk.getLast();
            waiting.add(chunk.getBytes());
            parseNext();
        }

        private void parseNext() {
            ByteString chunk = waiting.peek();
            if (parsing || !equals(load) || chunk == null)
                return;
            boolean last = complete && waiting.size() == 1;
            try {
                parsing = true;
                pool.execute(() -> report(parse(chunk, last)));
            } catch (RejectedExecutionException full) {
                parsing = false;
                shard.schedule(POOL_RETRY_MS, this::parseNext);
            }
        }

        /** Runs on the pool, and returns what the shard does next. */
        private Runnable parse(ByteString chunk, boolean last) {
            try {
                parser.parse(chunk);
                if (!last)
                    return this::onParsed;
                ClusterDelta delta = ClusterDelta.between(before, parser.finish(endOffset));
                return () -> onLoaded(delta);
            } catch (MalformedRecord | MalformedSnapshot e) {
                return () -> onMalformedResponse(String.valueOf(e.getMessage()));
            }
        }

        /** Runs on the pool. */
        private void report(Runnable result) {
            try {
                shard.execute(() -> {
                    if (equals(load))
                        result.run();
                });
            } catch (RejectedExecutionException stopping) {
                // The node is stopping and does not need the image.
            }
        }

        private void onParsed() {
            parsing = false;
            waiting.remove();
            parseNext();
            pull();
        }

        private void onLoaded(ClusterDelta delta) {
            load = null;
            delta.withoutRenames().forEach(MetadataPuller.this::publish);
            pull();
        }
    }
}
