package io.tidemark.controller.model;

import com.google.protobuf.Message;
import io.tidemark.common.config.Listener;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.controller.call.PullResponse;
import io.tidemark.controller.client.BrokerDescription;
import io.tidemark.controller.client.ClientEnvironment;
import io.tidemark.controller.client.ControllerClient;
import io.tidemark.controller.client.KafkaCall;
import io.tidemark.controller.client.MetadataListener;
import io.tidemark.controller.client.SessionListener;
import io.tidemark.controller.client.SessionTiming;
import io.tidemark.controller.client.VoterAddresses;
import io.tidemark.controller.sim.SimulatedCalls;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedShard;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * A broker of a {@link ScaleCluster}: the product's session and metadata code, without logs. The first broker
 * replays all metadata itself; the others share that work ({@link SharingCalls}).
 */
final class ScaleBroker {
    /** The beginning of the names of its host and its shards. */
    static final String NAME = "broker-";
    static final int RACKS = 3;
    private static final int PORT = 9092;
    private static final SessionTiming DEFAULT_TIMING = new SessionTiming(500, 60_000);
    private static final int STOP_TIMEOUT_MS = 30_000;

    /** One incarnation of the broker's process. */
    private final class Incarnation implements MetadataListener, SessionListener, ControllerCalls {
        private final SimulatedProcess process;
        private final SimulatedShard shard;
        private final SimulatedCalls network;
        private final ControllerClient client;
        private final IsrExpansions expansions;
        private ClusterImage image = ClusterImage.EMPTY;
        private long epoch = BrokerDescription.UNCLEAN_SHUTDOWN;
        private boolean isUnfenced;
        private boolean isStopping;

        Incarnation(long previousEpoch) {
            ModelWorld world = cluster.world;
            String name = host + "." + lives;
            SeededRandomness randomness = world.randomness.fork(name);
            process = world.scheduler.process(name);
            shard = process.shard(name);
            network = new SimulatedCalls(host, shard, randomness, lives, world.quorum::host,
                    () -> HelloRequest.newBuilder().setNodeId(id).setClusterId(ModelWorld.CLUSTER_ID).build())
                    .withoutCopies();
            BrokerDescription description = new BrokerDescription(id,
                    BrokerDescription.newIncarnation(randomness),
                    List.of(new Listener("PLAINTEXT", SecurityProtocol.PLAINTEXT, host.name(), PORT)),
                    Optional.of("rack-" + rack()), List.of(new Uuid(id, 1)), previousEpoch);
            ControllerCalls calls = replaysItself() ? this
                    : new SharingCalls(this, shard, cluster.replay, cluster.meter);
            client = new ControllerClient(
                    new ClientEnvironment(shard, calls, world.scheduler.clock(), randomness.fork("client"),
                            process.pool(name + "-pool", 1, 10, 0), world.brokenInvariants),
                    description, ModelWorld.CLUSTER_ID,
                    new VoterAddresses(ModelWorld.VOTERS, List.of(), List.of("CONTROLLER")), DEFAULT_TIMING,
                    this, this);
            expansions = new IsrExpansions(id, shard, client, cluster.ledger,
                    other -> cluster.broker(other).isUp(), randomness.fork("leader"));
            host.listen(PORT, shard, _ -> new SilentConnection());
            shard.execute(() -> {
                client.balance(new ModelLoad());
                client.start();
                client.ready();
            });
        }

        @Override
        public void call(int nodeId, Message request, long timeoutMs, Consumer<Outcome<Message>> callback) {
            requests++;
            network.call(nodeId, asInOldCluster(request), timeoutMs, outcome -> {
                if (outcome instanceof Outcome.Answered<Message>(PullResponse response))
                    onPulled(response);
                callback.accept(outcome);
            });
        }

        private void onPulled(PullResponse response) {
            pulledBytes += response.getSerializedSize();
            balanceStatus = response.getBalance().getStatus();
        }

        /** The first pull gets a snapshot, also where the controller still has the whole log in memory. */
        private static Message asInOldCluster(Message request) {
            return request instanceof PullRequest pull && pull.getEndOffset() == 0
                    ? pull.toBuilder().setFromSnapshot(true).build() : request;
        }

        @Override
        public void disconnect(int nodeId) {
            network.disconnect(nodeId);
        }

        @Override
        public void onDelta(ClusterDelta delta) {
            image = delta.after();
            expansions.onImage(image);
        }

        @Override
        public void onClusterId(String clusterId, Runnable stored) {
            stored.run();
        }

        @Override
        public void onRegistered(long brokerEpoch) {
            epoch = brokerEpoch;
        }

        @Override
        public void onUnfenced(long brokerEpoch) {
            isUnfenced = true;
        }

        @Override
        public void onFenced(long brokerEpoch) {
            isUnfenced = false;
        }

        @Override
        public void onShutdownAllowed(boolean agreed) {
            ReplayedEntry.require(agreed && cluster.ledger.ledBy(id) == 0, "%s stops, but still leads",
                    process);
            stoppedWithEpoch = epoch;
            cluster.world.outside.execute(ScaleBroker.this::kill);
        }

        @Override
        public void onFatal(String sentence) {
            throw new AssertionError(process + " exits: " + sentence);
        }
    }

    final int id;
    final SimulatedHost host;
    private final ScaleCluster cluster;
    private long stoppedWithEpoch = BrokerDescription.UNCLEAN_SHUTDOWN;
    private int lives;
    private long requests;
    private long pulledBytes;
    private String balanceStatus = "";
    private @Nullable Incarnation incarnation;

    ScaleBroker(ScaleCluster cluster, int id) {
        this.cluster = cluster;
        this.id = id;
        host = cluster.world.network.host(NAME + id);
    }

    int rack() {
        return (id - ModelCluster.FIRST_BROKER) % RACKS;
    }

    boolean replaysItself() {
        return id == ModelCluster.FIRST_BROKER;
    }

    void start() {
        lives++;
        incarnation = new Incarnation(stoppedWithEpoch);
        stoppedWithEpoch = BrokerDescription.UNCLEAN_SHUTDOWN;
    }

    /** Begins a controlled shutdown, at whose end the process exits. */
    void stop() {
        Incarnation running = running();
        running.isStopping = true;
        running.shard.execute(() -> running.client.beginShutdown(STOP_TIMEOUT_MS));
    }

    void kill() {
        running().process.kill();
        incarnation = null;
    }

    boolean isUp() {
        return incarnation != null;
    }

    /** Returns whether it has been unfenced, and was neither killed nor asked to stop. */
    boolean isHealthy() {
        return incarnation != null && incarnation.isUnfenced && !incarnation.isStopping;
    }

    /** Returns its image, which has no topics unless it {@link #replaysItself}. */
    ClusterImage image() {
        return running().image;
    }

    /** Sends a request of a client to the active controller. */
    void forward(ApiKeys key, ApiMessage request) {
        Incarnation running = running();
        running.shard.execute(
                () -> running.client.forward(new KafkaCall(key, key.latestVersion()).request(request),
                        STOP_TIMEOUT_MS, outcome -> ReplayedEntry.require(outcome instanceof Outcome.Answered,
                                "%s: %s", key, outcome)));
    }

    int starts() {
        return lives;
    }

    /** Returns how many requests it has sent to controllers. */
    long requests() {
        return requests;
    }

    /** Returns the size of all responses to its pulls. */
    long pulledBytes() {
        return pulledBytes;
    }

    /** Returns what the automatic balance was doing at its last pull. */
    String balanceStatus() {
        return balanceStatus;
    }

    private Incarnation running() {
        return Objects.requireNonNull(incarnation);
    }
}
