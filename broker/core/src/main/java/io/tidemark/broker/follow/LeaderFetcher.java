package io.tidemark.broker.follow;

import io.tidemark.broker.fetch.PipelineFields;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.partition.Partition;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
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
    private static final short PING_VERSION = 0;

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

    private final ShardFetchers.Context context;
    private final int leader;
    private final FetchLane lane;
    private final FetchSettings settings;
    private final FetchSizer sizer;
    private final Owner owner;
    private final RoundTripTime roundTrip;
    private final FetchPipeline pipeline;
    private final FollowedPartitions partitions;
    private final FollowerFetchSession session = new FollowerFetchSession();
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
        partitions = new FollowedPartitions(context, leader, lane, owner, session, pipeline,
                this::sendSoon);
    }

    /** Whether it fetches for no partition. */
    boolean isIdle() {
        return partitions.size() == 0;
    }

    // ---- what to fetch

    /** As {@link FollowedPartitions#ready}. */
    void ready(PartitionKey key, Partition partition) {
        if (!isClosed)
            partitions.ready(key, partition);
    }

    /** As {@link FollowedPartitions#forget}. */
    void forget(PartitionKey key) {
        partitions.forget(key);
    }

    /** As {@link FollowedPartitions#checkLanes}. */
    void checkLanes(Uuid topicId) {
        partitions.checkLanes(topicId);
    }

    // ---- requests

    private void sendSoon() {
        if (isSendScheduled || isBackingOff)
            return;
        isSendScheduled = true;
        context.shard().execute(() -> {
            isSendScheduled = false;
            send();
        });
    }

    private void send() {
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
        partitions.dropLost();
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
        if (pipeline.awaitsReport() && !partitions.isAnyReady())
            reportWait = context.shard().schedule(FetchPipeline.REPORT_WAIT_MS, this::sendSoon);
        else if (pipeline.size() == 0 || partitions.isAnyReady() || pipeline.takeExtra())
            fetch(open, depth, memoryBytes);
        if (pipeline.wantsExtra())
            scheduleExtra();
    }

    private void fetch(RequestLink open, int depth, long memoryBytes) {
        if ((sizer.isThroughputHigh() || pipeline.needsRoundTripTime()) && roundTrip.isProbeDue()) {
            Runnable answered = roundTrip.startProbe();
            open.send(PING_VERSION, new ApiVersionsRequestData(), _ -> answered.run());
        }
        FetchRequestData request = request(depth > 1 && pipeline.isSpread() ? sizer.nextSpread(depth)
                : sizer.next(memoryBytes / depth, pipeline.isSyncing()), depth > 1);
        if (session.isEmpty()) {
            session.end();
            return;
        }
        pipeline.sent(depth > 1);
        if (depth > 1)
            PipelineFields.setInFlight(request, pipeline.size());
        hasNudged = false;
        open.send(VERSION, request, this::answered);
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
        if (hasNudged || pipeline.size() > 1 || !partitions.isAnyReady() || !open.canSend())
            return;
        hasNudged = true;
        open.send(PING_VERSION, new ApiVersionsRequestData(), _ -> {
            // Only the arrival of the request matters.
        });
    }

    private FetchRequestData request(FetchSettings now, boolean isPipelined) {
        FetchRequestData request = new FetchRequestData()
                .setReplicaState(new FetchRequestData.ReplicaState().setReplicaId(context.brokerId())
                        .setReplicaEpoch(epochOfLink))
                .setMaxWaitMs(now.maxWaitMs())
                .setMinBytes(now.minBytes())
                .setMaxBytes(now.maxBytes());
        partitions.addChanges(request, now.maxPartitionBytes(), isPipelined);
        return request;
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
        int bytes = partitions.answered(fetch, response);
        sizer.received(bytes);
        pipeline.received(fetch, bytes);
        sendSoon();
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
        return "the fetcher of %d partitions in lane %s from broker %d".formatted(partitions.size(), lane,
                leader);
    }
}
