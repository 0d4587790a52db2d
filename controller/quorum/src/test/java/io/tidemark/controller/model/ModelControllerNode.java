package io.tidemark.controller.model;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.peer.Allowance;
import io.tidemark.controller.active.ClusterFormation;
import io.tidemark.controller.active.ControllerActivationListener;
import io.tidemark.controller.active.ControllerLimits;
import io.tidemark.controller.active.MetadataQuorum;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.active.QuorumListener;
import io.tidemark.controller.balance.AutomaticBalance;
import io.tidemark.controller.call.CallServer;
import io.tidemark.controller.identity.ControllerIdentity;
import io.tidemark.controller.identity.HelloHandler;
import io.tidemark.controller.identity.MetadataLogDirectory;
import io.tidemark.controller.identity.VoterFile;
import io.tidemark.controller.lifecycle.BrokerLifecycle;
import io.tidemark.controller.node.CommittedFanOut;
import io.tidemark.controller.node.ControllerCallServer;
import io.tidemark.controller.node.ServedCommands;
import io.tidemark.controller.pull.MetadataPullService;
import io.tidemark.controller.service.ForwardService;
import io.tidemark.controller.sim.SimulatedCallPort;
import io.tidemark.controller.sim.SimulatedPortProbe;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** A controller's machine and its running process, if any. */
final class ModelControllerNode implements FaultTarget {
    /**
     * What a test chooses about its controllers.
     *
     * @param settings lines of the configuration file
     * @param imageCheck gets the process's name and each of its committed images
     * @param port may observe the calls to the controller
     */
    record Customization(List<String> settings, BiConsumer<String, ClusterImage> imageCheck,
            UnaryOperator<CallServer> port) {}

    /** One incarnation: the controller as in production, on simulated ports. */
    final class Incarnation implements QuorumListener, ControllerActivationListener {
        final SimulatedProcess process;
        final SimulatedShard shard;
        final QuorumController controller;
        final MetadataPullService pulls;
        private final MetadataQuorum quorum;
        private final ControllerIdentity identity;
        private final AutomaticBalance balance;
        private final CommittedFanOut fanOut;

        Incarnation() {
            String name = "controller-" + id + "." + lives;
            process = world.scheduler.process(name);
            shard = process.shard(name);
            quorum = world.quorum.start(id, process, shard, this);
            TreeMap<String, Integer> levels = new TreeMap<>();
            levels.put("metadata.version", 1);
            controller = new QuorumController(shard, clock, randomness.fork(name), config, quorum,
                    world.brokenInvariants, new ClusterFormation(ModelWorld.CLUSTER_ID, levels, List.of()),
                    controllerLimits);
            pulls = new MetadataPullService(shard, clock, this::whoIsActive);
            identity = new ControllerIdentity(new VoterFile(id, directoryId, clusterId), disk, DIRECTORY,
                    MetadataLogDirectory.of(config, disk), process.pool(name + "-pool", 1, 10, 20),
                    world.brokenInvariants);
            balance = new AutomaticBalance(shard, clock, config, controller,
                    process.pool(name + "-balance", 1, 1, 20));
            fanOut = new CommittedFanOut(config, controller, pulls, identity, balance, List.of());
            shard.run(this::serve);
        }

        private void serve() {
            BrokerLifecycle lifecycle = new BrokerLifecycle(shard, clock, config, controller,
                    new SimulatedPortProbe(world.network, host(), shard), _ -> OptionalLong.empty(),
                    new Allowance(clock, () -> 0), () -> false, () -> 0);
            controller.addActivationListener(this);
            controller.addActivationListener(lifecycle);
            controller.addActivationListener(balance);
            pulls.balance(balance);
            HelloHandler handler = new HelloHandler(identity, List::of);
            new SimulatedCallPort(host(), shard, customization.port.apply(new ControllerCallServer(
                    hello -> handler.handle(hello, controller.committed(), whoIsActive()),
                    new ForwardService(controller, ServedCommands.of(lifecycle), null), pulls, lifecycle)));
        }

        private io.tidemark.controller.call.ActiveController whoIsActive() {
            QuorumController.Leader leader = controller.leader();
            return io.tidemark.controller.call.ActiveController.newBuilder()
                    .setNodeId(leader.nodeId())
                    .setEpoch(leader.epoch())
                    .build();
        }

        @Override
        public void onActive(int epoch, ClusterImage image) {
            ReplayedEntry.require(image.epoch() == epoch, "%s is active in %d, but its image is of %d",
                    process, epoch,
                    image.epoch());
            pulls.onActive();
        }

        @Override
        public void onInactive(int epoch) {
            pulls.onInactive();
        }

        @Override
        public void onLeaderStart(int term) {
            fanOut.onLeaderStart(term);
        }

        @Override
        public void onLeaderStop() {
            fanOut.onLeaderStop();
        }

        @Override
        public void onProposalFailed(int term, String reason) {
            fanOut.onProposalFailed(term, reason);
        }

        @Override
        public void onCommitted(List<Committed> entries) {
            fanOut.onCommitted(entries);
            identity.onClusterId(controller.committed().clusterId(),
                    QuorumRecovery.id(controller.committed()));
            requireSameImage();
        }

        @Override
        public void onSnapshot(ClusterImage image) {
            fanOut.onSnapshot(image);
            identity.onClusterId(image.clusterId(), QuorumRecovery.id(image));
            requireSameImage();
        }

        /** Transfers leadership of the quorum, as before a clean stop. */
        private void handOver() {
            if (controller.isActive())
                quorum.resign(controller.leader().epoch(), "it is about to stop");
        }

        private void requireSameImage() {
            clusterId = identity.clusterId();
            customization.imageCheck.accept(process.toString(), controller.committed());
        }
    }

    private static final Path DIRECTORY = Path.of("/__cluster_metadata-0");

    final int id;
    private final ModelWorld world;
    private final SeededRandomness randomness;
    private final SimulatedClock clock;
    private final NodeConfig config;
    private final ControllerLimits controllerLimits;
    private final Customization customization;
    private final Uuid directoryId;
    private final SimulatedDisk disk;
    private String clusterId = "";
    private int lives;
    private long balancingMovesOfTheDead;
    private @Nullable Incarnation incarnation;

    /** Creates a controller with short intervals, whose images must be those of the world's history. */
    ModelControllerNode(ModelWorld world, int id, ControllerLimits controllerLimits) {
        this(world, id, controllerLimits, randomness -> new Customization(
                List.of("leader.imbalance.check.interval.seconds=" + (1 + randomness.nextInt(5)),
                        "auto.replica.rebalance.enable=" + (world.seed % 2 == 0),
                        "replica.imbalance.check.interval.seconds=10"),
                world.history::requireEqual, UnaryOperator.identity()));
    }

    ModelControllerNode(ModelWorld world, int id, ControllerLimits controllerLimits,
            Function<SeededRandomness, Customization> choice) {
        this.world = world;
        this.id = id;
        this.controllerLimits = controllerLimits;
        randomness = world.randomness.fork("controller " + id);
        clock = world.scheduler.clock().ofAnotherMachine();
        directoryId = new Uuid(id + 1, 2);
        disk = diskWithDirectory(world.seed);
        customization = choice.apply(randomness);
        config = NodeConfigs.of(Stream.concat(Stream.of("node.id=" + id, "process.roles=controller",
                "controller.quorum.voters=0@a:9093,1@b:9093,2@c:9093", "controller.listener.names=CONTROLLER",
                "listeners=CONTROLLER://:9093"), customization.settings.stream()).toArray(String[]::new));
    }

    private static SimulatedDisk diskWithDirectory(long seed) {
        SimulatedDisk disk = new SimulatedDisk(seed);
        try {
            disk.createDirectories(DIRECTORY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return disk;
    }

    /** Returns the running process; null if there is none. */
    @Nullable
    Incarnation incarnation() {
        return incarnation;
    }

    /** Returns how many moves of the automatic balance it has started. */
    long balancingMoves() {
        Incarnation now = incarnation;
        return balancingMovesOfTheDead + (now == null ? 0 : now.balance.startedMoves());
    }

    boolean isActive() {
        Incarnation now = incarnation;
        return now != null && now.shard.call(now.controller::isActive);
    }

    @Override
    public SimulatedHost host() {
        return world.quorum.host(id);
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
            throw new IllegalStateException("controller " + id + " runs already");
        lives++;
        incarnation = new Incarnation();
    }

    @Override
    public void kill() {
        Incarnation now = incarnation;
        balancingMovesOfTheDead = balancingMoves();
        incarnation = null;
        if (now != null)
            now.process.kill();
    }

    @Override
    public void stop() {
        Incarnation now = incarnation;
        if (now != null)
            now.shard.execute(now::handOver);
    }
}
