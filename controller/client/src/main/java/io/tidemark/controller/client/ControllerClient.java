package io.tidemark.controller.client;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * A broker's client of the controllers: see the package. There is one per process. Confined to its shard, on which
 * listeners are called as well.
 */
public final class ControllerClient {
    private final Shard shard;
    private final BrokerDescription broker;
    private final VoterAddresses voters;
    private final MetadataListener metadata;
    private final SessionListener listener;
    private final ControllerChannel channel;
    private final MetadataPuller puller;
    private final ControllerSession session;
    private final CommandForwarder forwarder;

    /**
     * Creates the client of a broker that has not started yet.
     *
     * @param clusterId the cluster id in its log directories; empty if there is none yet
     * @param voters the known controllers; updated from the metadata
     * @param metadata receives all committed metadata
     * @param listener receives the events of the broker's session, and fatal errors of all parts of the client
     */
    public ControllerClient(ClientEnvironment environment, BrokerDescription broker, String clusterId,
            VoterAddresses voters,
            SessionTiming timing, MetadataListener metadata, SessionListener listener) {
        this.shard = environment.shard();
        this.broker = broker;
        this.voters = voters;
        this.metadata = metadata;
        this.listener = listener;
        channel = new ControllerChannel(shard, environment.clock(), environment.calls(),
                environment.randomness(), new BrokerHandshake());
        session = new ControllerSession(shard, environment.clock(), environment.randomness(), channel, broker,
                clusterId, timing, listener, this::fail);
        puller = new MetadataPuller(shard, channel, environment.pool(), environment.faults(),
                environment.randomness(), broker.nodeId(),
                this::onDelta, this::fail);
        forwarder = new CommandForwarder(shard, environment.clock(), environment.randomness(), channel);
    }

    /** Reports failed log directories to the controllers; to be called before {@link #start}. */
    public void watch(LogDirectoryStatus directories) {
        shard.requireOwner(this);
        session.watch(directories, (request, timeoutMs, callback) -> forwarder
                .forward(KafkaCall.LOST_REPLICAS.request(request), timeoutMs, callback));
    }

    /** Reports with each heartbeat how many replicas this broker can have; to be called before {@link #start}. */
    public void reportCapacity(IntSupplier replicas) {
        shard.requireOwner(this);
        session.reportCapacity(replicas);
    }

    /** Reports with each heartbeat how well the broker works; to be called before {@link #start}. */
    public void reportStalls(StallSource stalls) {
        shard.requireOwner(this);
        session.reportStalls(stalls);
    }

    /** Has a clock compared with those of the other nodes; to be called before {@link #start}. */
    public void compare(Clock clock, ClockComparison listener) {
        shard.requireOwner(this);
        puller.compare(clock, listener);
    }

    /** Has this broker take part in the automatic balance; to be called before {@link #start}. */
    public void balance(BalanceParticipant participant) {
        shard.requireOwner(this);
        puller.balance(participant);
    }

    /** Starts the search for the active controller, the registration and the pulling of metadata. */
    public void start() {
        shard.requireOwner(this);
        channel.voters(voters.ids());
        channel.bootstrapServers(BootstrapSearch.numbers(voters.servers().size()));
        channel.start();
        session.start();
    }

    /**
     * Called when the broker's logs are open. It is unfenced once its metadata has caught up, and must accept
     * connections by then.
     */
    public void ready() {
        session.ready();
    }

    /**
     * Starts a controlled shutdown: the broker's leaderships are transferred, then
     * {@link SessionListener#onShutdownAllowed} is called. Metadata continues to arrive in the meantime.
     *
     * @param timeoutMs the maximum time to wait for the controllers while they respond
     */
    public void beginShutdown(long timeoutMs) {
        session.beginShutdown(timeoutMs);
    }

    /**
     * Stops all parts of the client: no more requests are sent and no listeners are called, except the callbacks of
     * forwarded commands.
     */
    public void close() {
        shard.requireOwner(this);
        session.close();
        puller.close();
        forwarder.close();
        channel.close();
    }

    /**
     * Forwards a request of Kafka's protocol to the active controller.
     *
     * @param timeoutMs the caller's timeout, at least 1
     * @param callback receives the outcome, once, after this method has returned; with the response without its header,
     *             in the request's version
     */
    public void forward(ForwardRequest request, long timeoutMs, Consumer<Outcome<ByteString>> callback) {
        forwarder.forward(request, timeoutMs, callback);
    }

    /** The state of the broker's session with the controllers. */
    public SessionState state() {
        shard.requireOwner(this);
        return session.state();
    }

    /** Publishes the delta to the broker before the heartbeat that reports its offset. */
    private void onDelta(ClusterDelta delta) {
        if (delta.quorumChanged()) {
            voters.update(delta.after().quorum(), delta.after().epoch());
            channel.voters(voters.ids());
        }
        forwarder.onMetadata(delta.after().endOffset());
        metadata.onDelta(delta);
        session.onImage(delta.after());
    }

    private void fail(String sentence) {
        close();
        listener.onFatal(sentence);
    }

    private final class BrokerHandshake implements ActiveControllerSearch.VoterHandshake {
        @Override
        public HelloRequest hello() {
            return HelloRequest.newBuilder()
                    .setClusterId(session.clusterId())
                    .setNodeId(broker.nodeId())
                    .build();
        }

        @Override
        public void onAnswered(HelloResponse response) {
            if (voters.update(response))
                channel.voters(voters.ids());
        }

        /**
         * A single controller that refuses this node may itself belong to another cluster; when a majority refuses it,
         * this node does.
         */
        @Override
        public void onRefused(int refusing, int asked, String refusal) {
            if (2 * refusing > asked && !(session.state() instanceof SessionState.Stopped))
                fail("The controllers rejected broker " + broker.nodeId() + ": " + refusal);
        }
    }
}
