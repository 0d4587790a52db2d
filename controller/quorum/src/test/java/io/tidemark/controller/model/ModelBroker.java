package io.tidemark.controller.model;

import io.tidemark.common.config.Listener;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.client.BrokerDescription;
import io.tidemark.controller.client.ClientEnvironment;
import io.tidemark.controller.client.ControllerClient;
import io.tidemark.controller.client.MetadataListener;
import io.tidemark.controller.client.SessionListener;
import io.tidemark.controller.client.SessionState;
import io.tidemark.controller.client.SessionTiming;
import io.tidemark.controller.client.VoterAddresses;
import io.tidemark.controller.sim.SimulatedCalls;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedShard;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * A broker's machine with its persistent state and its running process, if any: a broker as the controllers see it,
 * without logs.
 */
final class ModelBroker implements FaultTarget {
    private static final int PORT = 9092;
    private static final int HEARTBEAT_MS = 250;
    private static final int REGISTRATION_TIMEOUT_MS = 60_000;
    private static final int STOP_TIMEOUT_MS = 10_000;
    private static final int MAX_READY_MS = 500;

    /** The longest time between two changes of the damaged replicas. */
    private static final int MAX_DAMAGE_PAUSE_MS = 4_000;

    /** The longest pause before a process that ended by itself is started again. */
    private static final int MAX_RESTART_MS = 3_000;

    /** One incarnation of the broker's process. */
    final class Incarnation implements MetadataListener, SessionListener {
        final SimulatedProcess process;
        final SimulatedShard shard;
        final ControllerClient client;
        private final String name;
        private ClusterImage image = ClusterImage.EMPTY;
        private long epoch = BrokerDescription.UNCLEAN_SHUTDOWN;
        private boolean isUnfenced;

        Incarnation(long previousEpoch) {
            name = host + "." + lives;
            SeededRandomness its = randomness.fork(name);
            process = world.scheduler.process(name);
            shard = process.shard(name);
            SimulatedCalls calls = new SimulatedCalls(host, shard, its, lives, world.quorum::host,
                    () -> HelloRequest.newBuilder().setNodeId(id).setClusterId(clusterId).build());
            Uuid incarnation = BrokerDescription.newIncarnation(its.fork("incarnation"));
            world.stoppedWithEpoch.put(incarnation, previousEpoch);
            BrokerDescription description = new BrokerDescription(id, incarnation,
                    List.of(new Listener("PLAINTEXT", SecurityProtocol.PLAINTEXT, host.name(), PORT)),
                    Optional.of("rack-" + id % 3), List.of(directory), previousEpoch);
            ClientEnvironment on = new ClientEnvironment(shard, calls, clock, its.fork("client"),
                    process.pool(name + "-pool", 1, 10, 20), world.brokenInvariants);
            client = new ControllerClient(on, description, clusterId,
                    new VoterAddresses(ModelWorld.VOTERS, List.of(), List.of("CONTROLLER")),
                    new SessionTiming(HEARTBEAT_MS, REGISTRATION_TIMEOUT_MS), this, this);
            shard.run(() -> {
                client.watch(damage.of(() -> image));
                client.balance(new ModelLoad());
                client.start();
            });
            changeDamage();
            shard.schedule(its.nextInt(MAX_READY_MS), this::ready);
            new LeaderRequests(world, this, its).begin();
        }

        private void changeDamage() {
            shard.schedule(randomness.nextInt(MAX_DAMAGE_PAUSE_MS), () -> {
                if (world.hasEndedFaults())
                    damage.repairAll();
                else
                    damage.change();
                changeDamage();
            });
        }

        private void ready() {
            host.listen(PORT, shard, _ -> new SilentConnection());
            client.ready();
        }

        int id() {
            return id;
        }

        ClusterImage image() {
            return image;
        }

        /** Returns its broker epoch. */
        long epoch() {
            return epoch;
        }

        /** Returns whether its client considers it unfenced. */
        boolean isRunning() {
            return shard.call(client::state) instanceof SessionState.Running;
        }

        @Override
        public void onDelta(ClusterDelta delta) {
            ReplayedEntry.require(delta.before().equals(image), "%s is told of %s, but it is at %s", name,
                    delta,
                    image);
            ReplayedEntry.require(delta.after().endOffset() >= image.endOffset(), "%s goes back: %s", name,
                    delta);
            if (delta.after().endOffset() > image.endOffset() + 1)
                snapshots++;
            image = delta.after();
            world.history.requireEqual(name, image);
        }

        @Override
        public void onClusterId(String id, Runnable stored) {
            ReplayedEntry.require(id.equals(ModelWorld.CLUSTER_ID), "%s is told of the cluster %s", name, id);
            shard.schedule(randomness.nextInt(20), () -> {
                clusterId = id;
                stored.run();
            });
        }

        @Override
        public void onRegistered(long brokerEpoch) {
            ReplayedEntry.require(brokerEpoch > epoch, "%s has epoch %d after %d", name, brokerEpoch, epoch);
            epoch = brokerEpoch;
            isUnfenced = false;
        }

        @Override
        public void onUnfenced(long brokerEpoch) {
            ReplayedEntry.require(brokerEpoch == epoch && !isUnfenced,
                    "%s of epoch %d takes part with epoch %d", name,
                    epoch, brokerEpoch);
            isUnfenced = true;
        }

        @Override
        public void onFenced(long brokerEpoch) {
            ReplayedEntry.require(brokerEpoch == epoch && isUnfenced,
                    "%s of epoch %d is fenced with epoch %d", name,
                    epoch, brokerEpoch);
            isUnfenced = false;
        }

        @Override
        public void onShutdownAllowed(boolean agreed) {
            world.outside.execute(() -> stopped(this));
        }

        @Override
        public void onFatal(String sentence) {
            fatal = sentence;
            world.outside.execute(() -> exited(this));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    final int id;
    private final ModelWorld world;
    private final SeededRandomness randomness;
    private final SimulatedHost host;
    private final SimulatedClock clock;
    private final Uuid directory;
    private final ModelDamage damage;
    private String clusterId = "";

    /** The marker of a clean stop: the broker epoch at that time. */
    private long stoppedWithEpoch = BrokerDescription.UNCLEAN_SHUTDOWN;

    private long lives;
    private boolean cameUncleanly;
    private boolean isGone;
    private int cleanStops;
    private int snapshots;
    private @Nullable String fatal;
    private @Nullable Incarnation incarnation;

    /**
     * Creates a machine without a process.
     *
     * @param hostName its host; a second broker with the same id simulates an operator's mistake
     */
    ModelBroker(ModelWorld world, int id, String hostName) {
        this.world = world;
        this.id = id;
        host = world.network.host(hostName);
        randomness = world.randomness.fork(hostName);
        clock = world.scheduler.clock().ofAnotherMachine();
        directory = new Uuid(id + 1, hostName.hashCode());
        damage = new ModelDamage(id, directory, randomness);
    }

    /** Returns the running process; null if there is none. */
    @Nullable
    Incarnation incarnation() {
        return incarnation;
    }

    /** Returns why a process last ended by itself. */
    @Nullable
    String fatal() {
        return fatal;
    }

    /** Returns how often one of its images came from a snapshot. */
    int snapshots() {
        return snapshots;
    }

    /** Returns whether the current or last process did not follow a clean stop. */
    boolean cameUncleanly() {
        return cameUncleanly;
    }

    int cleanStops() {
        return cleanStops;
    }

    private void stopped(Incarnation which) {
        if (!which.equals(incarnation))
            return;
        stoppedWithEpoch = which.epoch;
        cleanStops++;
        exited(which);
    }

    private void exited(Incarnation which) {
        if (!which.equals(incarnation))
            return;
        kill();
        world.outside.schedule(randomness.nextInt(MAX_RESTART_MS), () -> {
            if (incarnation == null && !isGone)
                start();
        });
    }

    /** Kills its process for good. */
    void goAway() {
        isGone = true;
        kill();
    }

    @Override
    public SimulatedHost host() {
        return host;
    }

    @Override
    public @Nullable SimulatedProcess process() {
        Incarnation now = incarnation;
        return now == null ? null : now.process;
    }

    @Override
    public SimulatedClock clock() {
        return clock;
    }

    @Override
    public void start() {
        if (incarnation != null)
            throw new IllegalStateException(host + " runs already");
        long marker = stoppedWithEpoch;
        stoppedWithEpoch = BrokerDescription.UNCLEAN_SHUTDOWN;
        cameUncleanly = marker == BrokerDescription.UNCLEAN_SHUTDOWN;
        lives++;
        incarnation = new Incarnation(marker);
    }

    @Override
    public void kill() {
        Incarnation now = incarnation;
        incarnation = null;
        if (now != null)
            now.process.kill();
    }

    /** The process is started again some time after it has stopped. */
    @Override
    public void stop() {
        Incarnation now = incarnation;
        if (now != null)
            now.shard.execute(() -> now.client.beginShutdown(STOP_TIMEOUT_MS));
    }
}
