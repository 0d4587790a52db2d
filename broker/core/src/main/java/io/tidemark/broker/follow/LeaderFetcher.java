package io.tidemark.broker.follow;

import io.tidemark.broker.fetch.PipelineFields;
import io.tidemark.broker.fetch.ShardHints;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.port.Shard;
import io.tidemark.common.wire.PooledFetchRequest;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaFetching;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.LeaderResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches from one leader for the followers of one shard and one {@link FetchLane}, over one connection and in one
 * session. The package documentation describes the protocol. Owned by the shard; bounded by the
 * number of partitions.
 */
final class LeaderFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderFetcher.class);
    private static final short VERSION = ApiKeys.FETCH.latestVersion(false);
    /** The pause between two fetches of a follower without room on its disk. */
    private static final long ROOM_CHECK_MS = 1_000;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** What a fetcher tells those of its shard. */
    interface Owner {
        /** Called when the fetcher drops a partition, because it no longer follows this leader. */
        void lost(PartitionKey key);

        /** Called when the fetcher drops a partition, because it belongs in another lane. */
        void changedPace(Partition partition);

        /** Returns the lane in which a partition belongs now. */
        FetchLane laneOf(PartitionKey key, Partition partition);

        /** Called with the size of a partition's records in a response, before they are appended. */
        void received(PartitionKey key, int bytes);

        /** Returns the fetcher's part of the memory for growing fetches. */
        long memoryBytes();

        /** Called when the leader names the shard on which it has a partition. */
        void hinted(Partition partition, int leaderEpoch, int leaderShard);

        /** Called when the connection is established. */
        void connected();

        /** Called when nothing is left to fetch. */
        void idle();
    }

    /** A partition for which this fetcher fetches. */
    private static final class Followed {
        private final PartitionKey key;
        private Partition partition;

        /** The position in the last request; null after a failure. */
        private @Nullable FetchPosition requested;

        /** The number of the fetch that added it to the session in its leader epoch. Earlier responses are ignored. */
        private long firstFetch;
        private int failures;

        Followed(PartitionKey key, Partition partition) {
            this.key = key;
            this.partition = partition;
        }
    }

    private final ShardFetchers.Context context;
    private final int leader;
    private final FetchLane lane;
    private final FetchSettings settings;
    private final FetchSizer sizer;
    private final Owner owner;
    private final RoundTripTime roundTrip;
    private final FetchPipeline pipeline;
    private final FollowerFetchSession session = new FollowerFetchSession();
    private final Map<PartitionKey, Followed> followed = new LinkedHashMap<>();
    /** The partitions that have a position to report. */
    private final SequencedSet<PartitionKey> ready = new LinkedHashSet<>();
    private final Set<PartitionKey> toForget = new LinkedHashSet<>();

    /** Throttled partitions; all of them are retried when the first one is due. */
    private final Set<PartitionKey> throttled = new LinkedHashSet<>();
    private long resumeMs = Long.MAX_VALUE;

    /** Whether the leader refuses this broker for lack of a right; logged once, until it no longer does. */
    private boolean isRefused;

    private final Runnable sendAsScheduled = this::sendAsScheduled;
    private final Consumer<ApiMessage> onResponse = this::answered;

    private @Nullable RequestLink link;
    private Shard.Timer reportWait = () -> {};
    private long epochOfLink;
    private int failures;
    private boolean isBackingOff;
    private boolean hasNudged;
    private boolean isSendScheduled;
    private boolean isExtraScheduled;
    private boolean isClosed;

    LeaderFetcher(ShardFetchers.Context context, int leader, FetchLane lane, FetchSettings settings,
            Owner owner) {
        this.context = context;
        this.leader = leader;
        this.lane = lane;
        this.settings = settings;
        this.owner = owner;
        roundTrip = new RoundTripTime(context.clock());
        sizer = new FetchSizer(settings, lane, roundTrip, context.clock());
        pipeline = new FetchPipeline(roundTrip, context.clock());
    }

    /** Whether it fetches for no partition. */
    boolean isIdle() {
        return followed.isEmpty();
    }

    // ---- what to fetch

    /** Schedules a fetch for a partition that follows this leader and has a new position. */
    void ready(PartitionKey key, Partition partition) {
        if (isClosed)
            return;
        Followed each = followed.get(key);
        if (each == null) {
            each = new Followed(key, partition);
            followed.put(key, each);
        }
        each.partition = partition;
        markReady(each);
    }

    private void markReady(Followed each) {
        if (awaitsFlush(each))
            return;
        ready.add(each.key);
        sendSoon();
    }

    /** A fetch without news would take the place in the pipeline that the end of the flush needs. */
    private static boolean awaitsFlush(Followed each) {
        ReplicaFetching fetching = each.partition.fetching();
        return fetching.nextFetch() == null && Objects.equals(fetching.replicated(), each.requested)
                && fetching.throttledMs() == 0;
    }

    /** Removes a partition because another fetcher has it now. */
    void forget(PartitionKey key) {
        ready.remove(key);
        throttled.remove(key);
        if (followed.remove(key) != null)
            toForget.add(key);
        if (followed.isEmpty())
            sendSoon();
    }

    /** Has the next request hand over a topic's partitions that belong in another lane, also the idle ones. */
    void checkLanes(Uuid topicId) {
        followed.keySet().stream().filter(key -> key.topicId().equals(topicId)).forEach(ready::add);
    }

    private void drop(Followed gone) {
        forget(gone.key);
        owner.lost(gone.key);
    }

    // ---- requests

    private void sendSoon() {
        if (isSendScheduled || isBackingOff)
            return;
        isSendScheduled = true;
        context.shard().execute(sendAsScheduled);
    }

    private void sendAsScheduled() {
        isSendScheduled = false;
        if (isIdle())
            rest();
        if (isClosed || isBackingOff || isIdle())
            return;
        RequestLink open = link;
        if (open != null && epochOfLink != context.brokerEpoch().getAsLong()) {
            open.close();
            disconnected();
            open = null;
        }
        if (open == null)
            connectIfNeeded();
        else if (open.isConnected())
            send(open);
    }

    /**
     * Connects if any partition still follows this leader. The fetcher is not notified when this broker becomes the
     * leader of a partition. While connected, it detects that when it builds the next request; without a connection
     * it would otherwise try to reach a dead broker for ever.
     */
    private void connectIfNeeded() {
        followed.values().stream().filter(each -> !isFollowing(each.partition)).toList().forEach(this::drop);
        if (isIdle())
            rest();
        else
            connect();
    }

    /** Followers rarely have to catch up, so that connection does not stay open. */
    private void rest() {
        owner.idle();
        if (lane != FetchLane.CATCHING_UP || link == null)
            return;
        link.close();
        disconnected();
    }

    private void send(RequestLink open) {
        long memoryBytes = owner.memoryBytes();
        int depth = session.isNew() ? 1 : Math.min(pipeline.maxDepth(), sizer.maxDepth(memoryBytes));
        if (!pipeline.hasRoom(depth)) {
            nudge(open);
            return;
        }
        reportWait.cancel();
        if (pipeline.awaitsReport() && ready.isEmpty())
            reportWait = context.shard().schedule(pipeline.msUntilReport(), this::sendSoon);
        else if (pipeline.size() == 0 || !ready.isEmpty() || pipeline.takeExtra())
            fetch(open, depth, memoryBytes);
        if (pipeline.wantsExtra())
            scheduleExtra();
    }

    private void fetch(RequestLink open, int depth, long memoryBytes) {
        if ((sizer.isThroughputHigh() || pipeline.needsRoundTripTime()) && roundTrip.isProbeDue())
            open.ping(roundTrip.startProbe());
        FetchRequestData request = request(depth > 1 && pipeline.isSpread() ? sizer.nextSpread(depth)
                : sizer.next(memoryBytes / depth), depth > 1);
        if (session.isEmpty()) {
            session.end();
            return;
        }
        pipeline.sent(depth > 1);
        if (depth > 1)
            PipelineFields.setInFlight(request, pipeline.size());
        hasNudged = false;
        open.send(VERSION, request, onResponse);
    }

    private void scheduleExtra() {
        if (isExtraScheduled)
            return;
        isExtraScheduled = true;
        context.shard().schedule(pipeline.msUntilExtra(), () -> {
            isExtraScheduled = false;
            sendSoon();
        });
    }

    /** Sends a small request that makes the leader answer the only pending fetch at once. */
    private void nudge(RequestLink open) {
        if (hasNudged || pipeline.size() > 1 || ready.isEmpty() || !open.canSend())
            return;
        hasNudged = true;
        open.ping(() -> {
            // Only the arrival of the request matters.
        });
    }

    // ---- the partitions of a request

    /** Returns the next request of the session, with the changes since the last one. */
    private FetchRequestData request(FetchSettings now, boolean isPipelined) {
        if (session.isNew()) {
            ready.addAll(followed.keySet());
            toForget.clear();
        }
        // Each partition in the session would get one more response, far more in all than a slow disk has room for.
        if (isAnyThrottled())
            followed.keySet().stream().filter(this::isThrottled).forEach(ready::add);
        List<PartitionKey> returned = takeReturned();
        PooledFetchRequest request = session.begin();
        request.setMaxWaitMs(now.maxWaitMs()).setMinBytes(now.minBytes()).setMaxBytes(now.maxBytes());
        request.replicaState().setReplicaId(context.brokerId()).setReplicaEpoch(epochOfLink);
        while (!ready.isEmpty()) {
            Followed each = followed.get(ready.removeFirst());
            FetchPosition position = each == null ? null : takePosition(each, isPipelined);
            if (each != null && position != null)
                session.add(request, each.key, position, now.maxPartitionBytes());
        }
        session.forget(request, toForget);
        toForget.clear();
        if (!returned.isEmpty()) {
            ready.addAll(returned);
            sendSoon();
        }
        return request;
    }

    private boolean isAnyThrottled() {
        if (ready.isEmpty())
            return false;
        for (PartitionKey key : ready) {
            if (session.contains(key) && isThrottled(key))
                return true;
        }
        return false;
    }

    private boolean isThrottled(PartitionKey key) {
        Followed each = followed.get(key);
        return each != null && each.partition.fetching().throttledMs() > 0;
    }

    /**
     * Removes from the ready partitions those that the leader must forget before this request can add them again. If
     * they came back at the same position, the leader would not repeat offsets from a response that was ignored.
     */
    private List<PartitionKey> takeReturned() {
        if (toForget.isEmpty())
            return List.of();
        List<PartitionKey> returned = new ArrayList<>();
        for (PartitionKey key : toForget) {
            if (session.contains(key) && ready.remove(key))
                returned.add(key);
        }
        return Collections.unmodifiableList(returned);
    }

    /**
     * Returns the position that the next request reports for a ready partition. Returns null if it has no new one, or
     * leaves the session: because it follows another leader, belongs in another lane, or is throttled.
     */
    private @Nullable FetchPosition takePosition(Followed each, boolean isPipelined) {
        FetchPosition next = each.partition.fetching().nextFetch();
        boolean isSyncing = next == null;
        if (isSyncing && isPipelined)
            next = progressOf(each);
        if (next == null || next.leader() != leader) {
            if (!isFollowing(each.partition))
                drop(each);
            return null;
        }
        if (owner.laneOf(each.key, each.partition) != lane) {
            forget(each.key);
            owner.changedPace(each.partition);
            return null;
        }
        long heldBackMs = each.partition.fetching().throttledMs();
        if (heldBackMs > 0) {
            suspend(each, heldBackMs);
            return null;
        }
        if (isSyncing && next.equals(each.requested))
            return null;
        markRequested(each, next);
        return next;
    }

    /**
     * Returns the position of a partition whose flush is running, if the leader continues after the records that it has
     * sent. In a new session or leader epoch it would begin at that position, so the flush must end first.
     */
    private @Nullable FetchPosition progressOf(Followed each) {
        FetchPosition last = each.requested;
        FetchPosition now = each.partition.fetching().replicated();
        boolean continues = last != null && now != null && session.contains(each.key)
                && now.leaderEpoch() == last.leaderEpoch() && now.fetchOffset() >= last.fetchOffset();
        return continues ? now : null;
    }

    private void markRequested(Followed each, FetchPosition next) {
        FetchPosition last = each.requested;
        if (last == null || last.leaderEpoch() != next.leaderEpoch() || !session.contains(each.key))
            each.firstFetch = pipeline.nextNumber();
        each.requested = next;
        toForget.remove(each.key);
        throttled.remove(each.key);
    }

    /**
     * Removes a throttled partition from the session, since the leader would otherwise continue to send its records.
     */
    private void suspend(Followed each, long ms) {
        pipeline.pause();
        toForget.add(each.key);
        throttled.add(each.key);
        long dueMs = context.clock().monotonicMs() + ms;
        if (dueMs >= resumeMs)
            return;
        resumeMs = dueMs;
        context.shard().schedule(ms, () -> resumeThrottled(dueMs));
    }

    private void resumeThrottled(long dueMs) {
        if (dueMs != resumeMs)
            return;
        resumeMs = Long.MAX_VALUE;
        ready.addAll(throttled);
        throttled.clear();
        if (!ready.isEmpty())
            sendSoon();
    }

    private boolean isFollowing(Partition partition) {
        PartitionRegistration known = partition.registration();
        return !partition.isOffline() && known != null && known.leader() == leader;
    }

    // ---- responses

    private void answered(ApiMessage message) {
        FetchPipeline.SentFetch fetch = pipeline.answered();
        failures = 0;
        context.contact().answered(leader);
        FetchResponseData response = (FetchResponseData) message;
        Errors error = Errors.forCode(response.errorCode());
        if (error != Errors.NONE) {
            LOG.debug("Broker {} rejected fetch session {}: {}", leader, session, error);
            session.end();
            backOff(++failures);
            return;
        }
        if (session.isNew() && lane.mayPipeline())
            pipeline.enable();
        session.answered(response.sessionId());
        int bytes = applyAll(fetch, response);
        sizer.received(bytes);
        pipeline.received(fetch, bytes);
        sendSoon();
    }

    /** Passes a response to its partitions, and returns the size of the records that it had for them. */
    private int applyAll(FetchPipeline.SentFetch fetch, FetchResponseData response) {
        int bytes = 0;
        int place = 0;
        for (int t = 0; t < response.responses().size(); t++) {
            FetchResponseData.FetchableTopicResponse topic = response.responses().get(t);
            for (int p = 0; p < topic.partitions().size(); p++) {
                FetchResponseData.PartitionData data = topic.partitions().get(p);
                long offset = PipelineFields.offset(response, place++);
                Followed entry = followed.get(new PartitionKey(topic.topicId(), data.partitionIndex()));
                if (entry == null || entry.requested == null || fetch.number() < entry.firstFetch)
                    continue;
                LeaderResponse piece = toLeaderResponse(data);
                bytes += piece.records().remaining();
                if (fetch.isPipelined())
                    applyPipelined(entry, entry.requested.leaderEpoch(), offset, piece);
                else
                    apply(entry, entry.requested, piece);
                int leaderShard = ShardHints.of(data);
                if (leaderShard != ShardHints.NONE && entry.requested != null)
                    owner.hinted(entry.partition, entry.requested.leaderEpoch(), leaderShard);
            }
        }
        return bytes;
    }

    /**
     * Applies a piece only if a plain fetch from the log's end would have got it. The log cannot check that, since
     * compaction leaves gaps too. Otherwise the partition leaves the session, and so the leader forgets what it has
     * sent.
     */
    private void applyPipelined(Followed entry, int leaderEpoch, long offset, LeaderResponse piece) {
        FetchPosition end = entry.partition.fetching().writeStaged();
        if (end == null || end.leaderEpoch() != leaderEpoch) {
            failed(entry, piece.error());
        } else if (end.fetchOffset() == offset) {
            apply(entry, end, piece);
        } else {
            // In a log with many gaps this would happen after every piece.
            if (piece.error() == Errors.NONE)
                pipeline.pause();
            failed(entry, piece.error());
        }
    }

    private void apply(Followed entry, FetchPosition position, LeaderResponse leaderResponse) {
        if (leaderResponse.records().hasRemaining() && entry.partition.awaitsDisk())
            pipeline.awaitCommit(entry.partition.log().flushing().isSynced());
        owner.received(entry.key, leaderResponse.records().remaining());
        boolean goOn = entry.partition.fetching().fetched(position, leaderResponse);
        boolean isStuck = goOn
                && (leaderResponse.records().hasRemaining() || leaderResponse.diverging() != null)
                && position.equals(entry.partition.fetching().nextFetch());
        if (leaderResponse.error() != Errors.NONE || isStuck) {
            failed(entry, leaderResponse.error());
            return;
        }
        entry.failures = 0;
        isRefused = false;
        if (entry.requested != null && !entry.requested.hasRoom()) {
            suspend(entry, ROOM_CHECK_MS);
            return;
        }
        // A repeated position would end the wait of the next fetch, whose response would repeat it again.
        if (goOn && pipeline.size() == 0)
            ready.add(entry.key);
    }

    private static LeaderResponse toLeaderResponse(FetchResponseData.PartitionData data) {
        FetchResponseData.EpochEndOffset diverging = data.divergingEpoch();
        ByteBuffer records = data.records() instanceof MemoryRecords inMemory && inMemory.sizeInBytes() > 0
                ? inMemory.buffer()
                : NOTHING;
        return new LeaderResponse(Errors.forCode(data.errorCode()), data.highWatermark(),
                data.logStartOffset(),
                diverging.epoch() < 0 ? null
                        : new EpochEndOffset(diverging.epoch(), diverging.endOffset()),
                records);
    }

    /**
     * Removes the partition from the session for a backoff time: with an erroneous partition in it, the leader would
     * answer every fetch at once.
     */
    private void failed(Followed entry, Errors error) {
        ready.remove(entry.key);
        if (!isFollowing(entry.partition)) {
            drop(entry);
            return;
        }
        toForget.add(entry.key);
        entry.failures++;
        LOG.debug("Broker {} returned {} for {} at {}", leader, error, entry.partition, entry.requested);
        entry.requested = null;
        if (error == Errors.TOPIC_AUTHORIZATION_FAILED && !isRefused) {
            isRefused = true;
            LOG.error(
                    "Broker {} denied replica fetches from this broker: grant the principal of this broker"
                            + " ClusterAction on the cluster, or add it to super.users of all nodes",
                    leader);
        }
        context.shard().schedule(context.settings().backoffMs(entry.failures), () -> retry(entry));
    }

    @SuppressWarnings("ReferenceEquality")
    private void retry(Followed entry) {
        if (followed.get(entry.key) == entry)
            markReady(entry);
    }

    // ---- the connection

    boolean isConnected() {
        return link != null && link.isConnected();
    }

    /** Connects before it has any partitions. */
    void connectAhead() {
        if (link == null && !isBackingOff && !isClosed)
            connect();
    }

    private void connect() {
        Optional<Listener> address = context.addresses().of(leader);
        if (address.isEmpty()) {
            notReached("its address is unknown");
            return;
        }
        epochOfLink = context.brokerEpoch().getAsLong();
        Listener at = address.get();
        link = context.connector().open(leader, at.getHost(), at.getPort(), new BrokerLink.Listener() {
            @Override
            public void onConnected() {
                owner.connected();
                sendSoon();
            }

            @Override
            public void onClosed(String why) {
                disconnected();
                notReached(at.getHost() + ":" + at.getPort() + ": " + why);
            }
        });
    }

    private void notReached(String why) {
        if (!isIdle())
            context.contact().failed(leader, why);
        backOff(++failures);
    }

    private void disconnected() {
        link = null;
        pipeline.reset();
        roundTrip.disconnected();
        session.end();
    }

    private void backOff(int failed) {
        isBackingOff = true;
        context.shard().schedule(settings.backoffMs(failed), () -> {
            isBackingOff = false;
            sendSoon();
        });
    }

    void close() {
        isClosed = true;
        if (link != null)
            link.close();
        disconnected();
    }

    @Override
    public String toString() {
        return "the fetcher of %d partitions in lane %s from broker %d".formatted(followed.size(), lane,
                leader);
    }
}
