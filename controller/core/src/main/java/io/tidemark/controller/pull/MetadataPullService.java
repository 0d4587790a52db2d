package io.tidemark.controller.pull;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.LogLimiter;
import io.tidemark.common.text.Printable;
import io.tidemark.controller.call.ActiveController;
import io.tidemark.controller.call.BalanceDirective;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.CommittedEntry;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.controller.call.PullResponse;
import io.tidemark.controller.call.SnapshotChunk;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves committed metadata to brokers while its node is the active controller. Called on every controller for each
 * committed entry, and when the node becomes active or inactive. Confined to the controller's shard.
 *
 * <p>A pull without new entries is held until the next commit, its timeout, or the end of the node's active time. All
 * entries that are committed during one task of the shard are sent in one response.
 */
public final class MetadataPullService {
    /** The maximum time for which a pull is held, in milliseconds. */
    public static final int MAX_WAIT_MS = 10_000;

    /** The maximum number of bytes of entries in a response, unless its first entry is larger. */
    public static final int MAX_ANSWER_BYTES = 4 << 20;

    /** The maximum number of held pulls, one per connection. */
    public static final int MAX_WAITING = 1_024;

    /** The maximum memory of the cached entries. */
    public static final int MAX_TAIL_BYTES = 8 << 20;

    /** The maximum while snapshots are being sent, so that a broker that has loaded one finds the entries after it. */
    public static final int MAX_TAIL_BYTES_WHILE_LOADING = 32 << 20;

    /** The minimum time between two log lines about refusals, in milliseconds. */
    private static final long REFUSAL_LOG_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(MetadataPullService.class);

    private record HeldPull(PullRequest request, Consumer<PullResponse> reply, Shard.Timer timer) {}

    private final Shard shard;
    private final Supplier<ActiveController> whoIsActive;
    private final CommittedTail tail = new CommittedTail();
    private final SnapshotSessions sessions;
    private final PullProgressTracker tracker;
    private final PropagationWaits propagation;
    private final ClockOffsets clocks;
    private final LogLimiter<String> refusals;
    private @Nullable BalanceExchange balance;
    private final Map<CallerConnection, HeldPull> held = new LinkedHashMap<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private boolean active;
    private boolean completionScheduled;

    /**
     * Creates the service of one controller.
     *
     * @param shard the controller's
     * @param whoIsActive returns the active controller that this node knows; itself while it is active
     */
    public MetadataPullService(Shard shard, Clock clock, Supplier<ActiveController> whoIsActive) {
        this.shard = shard;
        this.whoIsActive = whoIsActive;
        sessions = new SnapshotSessions(clock);
        tracker = new PullProgressTracker(clock);
        propagation = new PropagationWaits(shard);
        clocks = new ClockOffsets(clock);
        refusals = new LogLimiter<>(clock, REFUSAL_LOG_MS, 1);
    }

    /** Connects the automatic balance with the brokers; to be called before this node becomes active. */
    public void balance(BalanceExchange exchange) {
        shard.requireOwner(this);
        balance = exchange;
    }

    /**
     * Called for each committed entry, once and in the order of the log, whether this node is active or not.
     *
     * @param bytes the entry's batch; empty for one of raft's own entries
     * @param after the image after the entry, which ends at {@code offset + 1}
     */
    public void onCommitted(long offset, ByteString bytes, ClusterImage after) {
        shard.requireOwner(this);
        if (after.endOffset() != offset + 1)
            throw new IllegalArgumentException("behind entry %d the image ends at %d".formatted(offset,
                    after.endOffset()));
        image = after;
        sessions.expire();
        tail.append(offset, bytes,
                sessions.isEmpty() ? MAX_TAIL_BYTES : MAX_TAIL_BYTES_WHILE_LOADING);
        if (!completionScheduled && !held.isEmpty()) {
            completionScheduled = true;
            shard.execute(this::completeHeld);
        }
    }

    /**
     * Called when a snapshot has replaced all earlier entries: this node has loaded it at its start, or received it.
     */
    public void onSnapshot(ClusterImage loaded) {
        shard.requireOwner(this);
        image = loaded;
        tail.restartAt(loaded.endOffset());
    }

    /** Called when this node has become the active controller, after all entries that were committed before. */
    public void onActive() {
        shard.requireOwner(this);
        active = true;
    }

    /** Called when this node is no longer the active controller, or is closing: completes all held pulls. */
    public void onInactive() {
        shard.requireOwner(this);
        active = false;
        sessions.endAll();
        tracker.clear();
        propagation.clear();
        clocks.clear();
        tail.trim(MAX_TAIL_BYTES);
        List<HeldPull> all = new ArrayList<>(held.values());
        held.clear();
        all.forEach(each -> answer(each, notActive()));
    }

    /** Runs a task once the unfenced brokers have applied all that is committed now, or after a short time. */
    public void whenPropagated(Runnable done) {
        shard.requireOwner(this);
        if (active)
            propagation.add(image, done);
        else
            done.run();
    }

    /** The nodes that pull from this one and their progress, ordered by id; empty when this node is not active. */
    public List<PullProgress> progress() {
        shard.requireOwner(this);
        return tracker.all();
    }

    /**
     * Handles a pull.
     *
     * @param reply called on the shard, once: before this method returns, or when there are new entries
     */
    public void onPull(CallerConnection connection, PullRequest received, Consumer<PullResponse> reply) {
        shard.requireOwner(this);
        PullRequest request = withoutLoad(received);
        HeldPull older = held.remove(connection);
        if (older != null)
            answer(older, active ? nothing() : notActive());
        if (!active) {
            reply.accept(notActive());
            return;
        }
        PullResponse response = respondNow(connection, request);
        if (response == null)
            hold(connection, request, reply);
        else
            reply.accept(withExtras(request, response));
    }

    /** Passes the load on, and removes it, since a pull may be held for seconds. */
    private PullRequest withoutLoad(PullRequest request) {
        if (!request.hasLoad())
            return request;
        if (active && balance != null)
            balance.onReport(request.getNodeId(), request.getLoad());
        return request.toBuilder().clearLoad().build();
    }

    /** Adds how far the clock of the request was ahead, and what the automatic balance has to say. */
    private PullResponse withExtras(PullRequest request, PullResponse response) {
        if (response.getStatus() != CallStatus.ANSWERED)
            return response;
        OptionalLong aheadMs = clocks.aheadMs(request.getNodeId());
        BalanceDirective directive = balance == null ? null : balance.directive(request.getNodeId());
        if (aheadMs.isEmpty() && directive == null)
            return response;
        PullResponse.Builder complete = response.toBuilder();
        aheadMs.ifPresent(complete::setClockAheadMs);
        if (directive != null)
            complete.setBalance(directive);
        return complete.build();
    }

    /** Called when a connection has closed: its held pull gets no response. */
    public void onClosed(CallerConnection connection) {
        shard.requireOwner(this);
        HeldPull removed = held.remove(connection);
        if (removed != null)
            removed.timer.cancel();
    }

    /** Returns the immediate response, or null if the caller has all committed entries. */
    private @Nullable PullResponse respondNow(CallerConnection connection, PullRequest request) {
        if (request.getNodeId() < 0 || request.getEndOffset() < 0 || request.getSnapshotPosition() < 0
                || request.getSnapshotEndOffset() < 0)
            return refused(connection, "a pull with a negative node id, offset or position");
        if (request.getEndOffset() > image.endOffset())
            return refused(connection,
                    ("node %d has metadata up to offset %d, but only %d are committed here: it belongs to"
                            + " another cluster, or this one has lost metadata").formatted(
                                    request.getNodeId(), request.getEndOffset(), image.endOffset()));
        // It would delete the logs of all partitions that the recovered metadata lacks.
        if (request.getEndOffset() > 0 && request.getEndOffset() < QuorumRecovery.id(image))
            return refused(connection,
                    "node %d has metadata from before the recovery of the quorum: restart it"
                            .formatted(request.getNodeId()));
        tracker.onPull(request.getNodeId(), request.getEndOffset(), image.endOffset());
        propagation.onPull(request.getNodeId(), request.getEndOffset(), image);
        clocks.onPull(request.getNodeId(), request.getWallClockMs());
        if (request.getSnapshotEndOffset() > 0)
            return nextChunk(request);
        if (request.getFromSnapshot() || !tail.hasAllAfter(request.getEndOffset()))
            return firstChunk(request);
        sessions.end(request.getNodeId());
        return request.getEndOffset() == image.endOffset() ? null : entries(request);
    }

    private PullResponse nextChunk(PullRequest request) {
        SnapshotChunk chunk = sessions.chunk(request.getNodeId(), request.getSnapshotEndOffset(),
                request.getSnapshotPosition(), request.getMaxBytes());
        return chunk == null ? firstChunk(request) : answered().setSnapshot(chunk).build();
    }

    private PullResponse firstChunk(PullRequest request) {
        SnapshotChunk chunk = sessions.begin(request.getNodeId(), image)
                ? sessions.chunk(request.getNodeId(), image.endOffset(), 0, request.getMaxBytes())
                : null;
        return chunk == null
                ? response(CallStatus.OVERLOADED).setComplaint("too many snapshots are being sent")
                        .build()
                : answered().setSnapshot(chunk).build();
    }

    private PullResponse entries(PullRequest request) {
        List<CommittedEntry> entries = tail.from(request.getEndOffset(),
                Math.clamp(request.getMaxBytes(), 1, MAX_ANSWER_BYTES));
        return answered().addAllEntries(entries).build();
    }

    private void hold(CallerConnection connection, PullRequest request, Consumer<PullResponse> reply) {
        int waitMs = Math.clamp(request.getMaxWaitMs(), 0, MAX_WAIT_MS);
        if (waitMs == 0) {
            reply.accept(nothing());
            return;
        }
        if (held.size() >= MAX_WAITING) {
            reply.accept(response(CallStatus.OVERLOADED).setComplaint("too many pulls are waiting")
                    .build());
            return;
        }
        Shard.Timer timer = shard.schedule(waitMs, () -> onTimeout(connection, request));
        held.put(connection, new HeldPull(request, reply, timer));
    }

    @SuppressWarnings("ReferenceEquality") // Compares the identity, because an equal request may have replaced it.
    private void onTimeout(CallerConnection connection, PullRequest request) {
        HeldPull expired = held.get(connection);
        if (expired == null || expired.request != request)
            return;
        held.remove(connection);
        sessions.expire();
        answer(expired, nothing());
    }

    /**
     * Completes the held pulls that have new entries. Equal pulls get the same message, whose size is then computed
     * only once.
     */
    private void completeHeld() {
        completionScheduled = false;
        Map<PullRequest, PullResponse> responses = new LinkedHashMap<>();
        List<HeldPull> behind = new ArrayList<>();
        held.values()
                .removeIf(each -> each.request.getEndOffset() < image.endOffset() && behind.add(each));
        for (HeldPull each : behind)
            answer(each, responses.computeIfAbsent(entriesKey(each.request), this::entriesOrChunk));
    }

    /** Keeps only the fields that determine the entries of the response. */
    private static PullRequest entriesKey(PullRequest request) {
        return PullRequest.newBuilder().setEndOffset(request.getEndOffset())
                .setMaxBytes(request.getMaxBytes())
                .build();
    }

    /**
     * Returns the entries, or an empty response if the tail has advanced past them in the meantime: the caller then
     * pulls again.
     */
    private PullResponse entriesOrChunk(PullRequest request) {
        return tail.hasAllAfter(request.getEndOffset()) ? entries(request) : nothing();
    }

    private void answer(HeldPull pull, PullResponse response) {
        pull.timer.cancel();
        pull.reply.accept(withExtras(pull.request, response));
    }

    private PullResponse nothing() {
        return answered().build();
    }

    private PullResponse.Builder answered() {
        return response(CallStatus.ANSWERED);
    }

    private PullResponse notActive() {
        return response(CallStatus.NOT_ACTIVE).setComplaint("this node is not the active controller").build();
    }

    private PullResponse refused(CallerConnection connection, String complaint) {
        if (refusals.admit(complaint).isPresent())
            LOG.warn("Rejected a metadata pull from {}: {}", connection.remote(), Printable.of(complaint));
        return response(CallStatus.REFUSED).setComplaint(complaint).build();
    }

    private PullResponse.Builder response(CallStatus status) {
        return PullResponse.newBuilder()
                .setStatus(status)
                .setActiveController(whoIsActive.get())
                .setCommittedEndOffset(image.endOffset());
    }
}
