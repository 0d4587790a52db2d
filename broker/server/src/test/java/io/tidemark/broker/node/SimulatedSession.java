package io.tidemark.broker.node;

import io.tidemark.broker.net.ClientEviction;
import io.tidemark.broker.repair.DamagedReplicas;
import io.tidemark.broker.replica.ControllerContact;
import io.tidemark.broker.replica.LogEndReporter;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.port.Disk;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.client.BrokerDescription;
import io.tidemark.controller.client.ClientEnvironment;
import io.tidemark.controller.client.ControllerClient;
import io.tidemark.controller.client.SessionTiming;
import io.tidemark.controller.client.VoterAddresses;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.sim.SimulatedShard;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;

/**
 * A simulated broker's session with the controllers and its reports of stalls, connected as {@link BrokerNode} connects
 * them.
 */
public final class SimulatedSession {
    /** What the reports of stalls act on: the disk and the thread of the probes, and the clients' connections. */
    public record StallPorts(Disk disk, Executor probeThread, Consumer<Boolean> onAnyShardStuck,
            Consumer<ClientEviction> evict) {}

    private final ClientEnvironment environment;
    private final MetadataCache images;
    private final ReplicaHost replicas;
    private final LogEndReporter logEnds;
    private final BrokerRegistrationState registration;
    private final StallMonitor stalls;
    private final ControllerClient client;

    /** Creates the session on the environment's shard, which applies the metadata. */
    public SimulatedSession(NodeConfig config, ClientEnvironment environment, ControllerContact contact,
            MetadataCache images, ReplicaHost replicas, LogStore store, List<SimulatedShard> shards,
            StallPorts ports) {
        this.environment = environment;
        this.images = images;
        this.replicas = replicas;
        logEnds = new LogEndReporter(config.nodeId(), environment.shard(), replicas);
        registration = new BrokerRegistrationState(replicas::onRegistered, contact);
        stalls = new StallMonitor(environment.clock(),
                new StuckShardDetector(shards, SimulatedShard::completedTasks, environment.clock(), _ -> 0),
                store,
                replicas.pendingOpenings(), images,
                onDelay -> new DiskProbe(ports.disk, store.directories(), environment.clock(),
                        ports.probeThread,
                        onDelay),
                ports.onAnyShardStuck, ports.evict);
        client = new ControllerClient(environment, describe(config, store),
                store.directories().getFirst().metaProperties().clusterId(),
                new VoterAddresses(config.voters(), List.of(), config.listeners().controllerNames()),
                SessionTiming.of(config), this::onDelta, registration);
        client.watch(
                new LogStoreStatus(store, new DamagedReplicas(environment.clock()), logEnds, Runnable::run));
        client.reportStalls(stalls);
    }

    private BrokerDescription describe(NodeConfig config, LogStore store) {
        return new BrokerDescription(config.nodeId(),
                BrokerDescription.newIncarnation(environment.randomness()),
                config.listeners().advertised(), Optional.empty(),
                store.directories().stream().flatMap(each -> each.metaProperties().ids()).distinct().toList(),
                BrokerDescription.UNCLEAN_SHUTDOWN);
    }

    /** Registers the broker, and runs a task once its own image shows it unfenced. */
    public void start(Runnable onServing) {
        stalls.watchShards(environment.shard());
        client.start();
        var _ = registration.registered().thenRun(() -> environment.shard().execute(client::ready));
        var _ = registration.unfenced().thenRun(() -> environment.shard().execute(onServing));
        var _ = registration.fatal().thenAccept(sentence -> environment.shard().execute(() -> {
            throw new AssertionError(sentence);
        }));
    }

    private void onDelta(ClusterDelta delta) {
        replicas.onDelta(delta);
        logEnds.onDelta(delta);
        stalls.onDelta(delta);
        registration.onImage(delta.after().brokers().broker(images.brokerId()));
    }

    /** Sends a change of an ISR, as {@link ReplicaService} does. */
    public void propose(AlterPartitionRequestData request,
            Consumer<Outcome<AlterPartitionResponseData>> callback) {
        ReplicaService.propose(new ForwardingToController(environment.shard(), client::forward), request,
                callback);
    }
}
