package io.tidemark.broker.sim.failover;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.peer.Allowance;
import io.tidemark.common.port.Clock;
import io.tidemark.controller.active.ClusterFormation;
import io.tidemark.controller.active.ControllerActivationListener;
import io.tidemark.controller.active.ControllerLimits;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.active.QuorumListener;
import io.tidemark.controller.balance.AutomaticBalance;
import io.tidemark.controller.call.ActiveController;
import io.tidemark.controller.decision.ControllerResult;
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
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.apache.kafka.common.Uuid;

/**
 * A controller's machine and its process, which runs the product on a model of the quorum. That model does not tell a leader
 * that it has lost its majority, so no scenario cuts a controller off from the others.
 */
final class FailoverController {
    private static final Path DIRECTORY = Path.of("/__cluster_metadata-0");

    private final class ControllerProcess implements QuorumListener, ControllerActivationListener {
        private final SimulatedProcess process = world.scheduler.process("controller-" + id);
        private final SimulatedShard shard = process.shard("controller-" + id);
        private final Allowance allowance = new Allowance(world.scheduler.clock(), world.links::allowanceMs);
        private final QuorumController controller;
        private final MetadataPullService pulls;
        private final ControllerIdentity identity;
        private final CommittedFanOut fanOut;

        ControllerProcess() {
            Clock clock = world.scheduler.clock();
            Executor pool = process.pool(process + " pool", 1, 10, 1);
            controller = new QuorumController(shard, clock,
                    world.random.fork(process + " at " + world.nowMs()),
                    config, world.quorum.start(id, process, shard, this), world.faults,
                    new ClusterFormation(FailoverWorld.CLUSTER_ID,
                            new TreeMap<>(Map.of(KnownFeatures.METADATA_VERSION, 1)), List.of()),
                    ControllerLimits.DEFAULT);
            pulls = new MetadataPullService(shard, clock, this::whoIsActive);
            identity = new ControllerIdentity(new VoterFile(id, new Uuid(id, 2), FailoverWorld.CLUSTER_ID),
                    disk, DIRECTORY, MetadataLogDirectory.of(config, disk), pool, world.faults);
            fanOut = new CommittedFanOut(config, controller, pulls, identity,
                    new AutomaticBalance(shard, clock, config, controller, pool), List.of());
            shard.run(() -> serve(clock));
        }

        private void serve(Clock clock) {
            allowance.watchTimers(shard);
            BrokerLifecycle lifecycle = new BrokerLifecycle(shard, clock, config, controller,
                    new SimulatedPortProbe(world.network, host(), shard), _ -> OptionalLong.empty(),
                    allowance,
                    () -> false, () -> 0);
            controller.addActivationListener(this);
            controller.addActivationListener(lifecycle);
            HelloHandler hellos = new HelloHandler(identity, List::of);
            new SimulatedCallPort(host(), shard,
                    new ControllerCallServer(
                            hello -> hellos.handle(hello, controller.committed(), whoIsActive()),
                            new ForwardService(controller, ServedCommands.of(lifecycle), null), pulls,
                            lifecycle));
        }

        private ActiveController whoIsActive() {
            QuorumController.Leader leader = controller.leader();
            return ActiveController.newBuilder().setNodeId(leader.nodeId()).setEpoch(leader.epoch()).build();
        }

        @Override
        public void onActive(int epoch, ClusterImage image) {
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
        }

        @Override
        public void onSnapshot(ClusterImage image) {
            fanOut.onSnapshot(image);
        }
    }

    private final FailoverWorld world;
    private final int id;
    private final NodeConfig config;
    private final SimulatedDisk disk = new SimulatedDisk(0);
    private ControllerProcess running;

    /** Starts the controller. Leaders do not return to the preferred replicas, so each change is due to a failure. */
    FailoverController(FailoverWorld world, int id, String settings) {
        this.world = world;
        this.id = id;
        config = NodeConfigs.of("node.id=" + id, "process.roles=controller", FailoverWorld.QUORUM_SETTINGS,
                "listeners=CONTROLLER://:9093", "auto.leader.rebalance.enable=false", "min.insync.replicas=2",
                settings);
        try {
            disk.createDirectories(DIRECTORY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        running = new ControllerProcess();
    }

    SimulatedHost host() {
        return world.quorum.host(id);
    }

    int allowanceMs() {
        return running.allowance.ms();
    }

    SimulatedProcess process() {
        return running.process;
    }

    void restart() {
        running = new ControllerProcess();
    }

    boolean isActive() {
        return !running.process.isDead() && running.shard.call(running.controller::isActive);
    }

    /** Has the active controller write records. */
    void write(List<MetadataRecord> records) {
        running.shard.run(
                () -> running.controller.submit((_, _) -> new ControllerResult<>(records, "written"),
                        _ -> {}));
    }
}
