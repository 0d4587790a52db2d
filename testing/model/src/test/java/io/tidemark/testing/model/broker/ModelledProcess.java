package io.tidemark.testing.model.broker;

import static io.tidemark.testing.model.controller.MetadataSnapshot.PARTITION;

import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.broker.replica.LogEndReporter;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.LogEndReport;
import io.tidemark.controller.call.SyncedReplicas;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.directory.SyncedLogs;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.testing.model.broker.BrokerInput.DiskSyncs;
import io.tidemark.testing.model.broker.BrokerInput.EpochAssigned;
import io.tidemark.testing.model.broker.BrokerInput.FetchArrives;
import io.tidemark.testing.model.broker.BrokerInput.ImageArrives;
import io.tidemark.testing.model.broker.BrokerInput.LagChecked;
import io.tidemark.testing.model.broker.BrokerInput.ProposalEnds;
import io.tidemark.testing.model.broker.BrokerInput.RecordsArrive;
import io.tidemark.testing.model.broker.BrokerInput.SuccessorAnswers;
import io.tidemark.testing.model.broker.BrokerInput.SyncCompletes;
import io.tidemark.testing.model.broker.BrokerInput.TurnEnds;
import io.tidemark.testing.model.broker.BrokerInput.WriteArrives;
import io.tidemark.testing.model.broker.BrokerView.ProcessView;
import io.tidemark.testing.model.broker.BrokerView.ReplicaView;
import io.tidemark.testing.model.broker.BrokerView.RunningSync;
import io.tidemark.testing.model.broker.BrokerView.StorageView;
import io.tidemark.testing.model.broker.BrokerView.UnansweredWrite;
import io.tidemark.testing.model.controller.MetadataSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** One process of a broker: the product's replicas, with the search in the place of the network. */
final class ModelledProcess {
    private final BrokerSetup setup;
    private final NodeConfig config;
    private final Clock clock;
    private final LogStore store;
    private final SteppedShard shard;
    private final SteppedIo io;
    private final MetadataCache images;
    private final ReplicaHost replicas;
    private final LogEndReporter logEnds;
    private final ModelledWriters writers;
    private final List<ReplicaContext> contexts = new ArrayList<>();
    private long epoch = BrokerView.UNREGISTERED;
    private SyncedReplicas synced;
    private @Nullable MetadataSnapshot image;
    private @Nullable FetchPosition position;
    private @Nullable AlterPartitionRequestData proposal;
    private Consumer<Outcome<AlterPartitionResponseData>> onOutcome = _ -> {};

    ModelledProcess(NodeConfig config, Clock clock, LogStore store, SyncedLogs found, BrokerSetup setup) {
        this.setup = setup;
        this.config = config;
        this.clock = clock;
        this.store = store;
        synced = SyncedReplicas.of(found.brokerEpoch(), found.partitions());
        shard = new SteppedShard(setup.holdsTurns());
        io = new SteppedIo(shard);
        images = new MetadataCache(config, null);
        replicas = new ReplicaHost(new ReplicaHost.Dependencies(config, List.of(shard),
                new ShardPlacement(config.nodeId(), 1, _ -> 0), store, io, clock,
                new FailingFaultHandler(), images,
                _ -> _ -> {}, (request, callback) -> {
                    proposal = request;
                    onOutcome = callback;
                }, _ -> RepairSource.NONE, DamageListener.NONE, (context, _) -> {
                    contexts.add(context);
                    return context;
                }));
        logEnds = new LogEndReporter(config.nodeId(), shard, replicas);
        writers = new ModelledWriters(images, replicas);
    }

    BrokerOutput handle(BrokerInput input) {
        FetchAnswer fetched = null;
        switch (input) {
            case EpochAssigned(long assigned) -> {
                epoch = assigned;
                synced = SyncedReplicas.NONE;
                replicas.onRegistered(assigned);
            }
            case DiskSyncs _ -> io.sync();
            case SyncCompletes _ -> io.complete();
            case TurnEnds _ -> shard.releaseTurnEnd();
            case ImageArrives(MetadataSnapshot metadata) -> apply(metadata);
            case WriteArrives(char value, int acks) -> write(value, acks);
            case FetchArrives(PartitionFetch fetch, boolean isNew) ->
                fetched = FetchAnswer.of(fetch(fetch, isNew));
            case RecordsArrive(var sent, FetchAnswer answer) -> {
                Partition replica = find();
                if (replica != null)
                    replica.fetching().fetched(sent, answer.toResponse());
            }
            case ProposalEnds(var outcome) -> {
                proposal = null;
                onOutcome.accept(outcome);
            }
            case SuccessorAnswers(FetchAnswer answer) -> writers.answerQuestion(answer);
            case LagChecked(List<Integer> overdue) -> {
                PrivateState.restartLagTimes(replica(), overdue, clock.monotonicMs());
                replica().checkLag(false);
            }
            default -> throw new IllegalArgumentException(input + " ends the process");
        }
        shard.finish();
        updatePosition();
        // A heartbeat follows each input, also in a replay without views: it ends the doubt about an outdated disk.
        logEnds.report();
        shard.finish();
        return new BrokerOutput(fetched, writers.takeAnswers());
    }

    private void apply(MetadataSnapshot metadata) {
        // A replica of the first image that has no log would count as lost, where it is only new.
        if (image == null && log() == null)
            apply(metadata.withOnlyBroker(config.nodeId()));
        image = metadata;
        apply(metadata.image());
    }

    private void apply(ClusterImage next) {
        ClusterDelta delta = ClusterDelta.between(images.get(), next);
        replicas.onDelta(delta);
        logEnds.onDelta(delta);
    }

    private void write(char value, int acks) {
        PartitionRegistration known = Objects.requireNonNull(replica().registration());
        writers.send(new UnansweredWrite(new StoredValue(value, known.leaderEpoch()),
                (int) replica().log().nextOffset()), acks);
    }

    private FetchedPartition fetch(PartitionFetch fetch, boolean isNew) {
        Partition replica = find();
        if (replica == null)
            return FetchedPartition.failed(Errors.NOT_LEADER_OR_FOLLOWER);
        return isNew ? replica.fetch(fetch, true) : replica.fetchAgain(fetch, true);
    }

    private @Nullable Partition find() {
        return replicas.shards().getFirst().find(PARTITION) instanceof PartitionLookup.Hosted(Partition found)
                ? found
                : null;
    }

    private Partition replica() {
        return Objects.requireNonNull(find());
    }

    @Nullable
    PartitionLog log() {
        return store.log(PARTITION.topicPartition());
    }

    @Nullable
    RunningSync runningSync() {
        return io.running();
    }

    BrokerView view(RunningBroker.MachineState machine) {
        Partition replica = find();
        PartitionLog log = log();
        long previousEpoch = epoch != BrokerView.UNREGISTERED ? epoch
                : store.directories().getFirst().previousBrokerEpoch();
        List<Object> internals = List.of(PrivateState.queuedProposals(contexts.getFirst()),
                machine.checkpoints(),
                log == null ? "no log"
                        : List.of(log.copyOfEpochs(), log.recoveryPoint(), PrivateState.ofFlushing(log),
                                io.marking()),
                replica != null && shard.isInTurn() ? PrivateState.ofTurn(replica) : "",
                replica == null ? "no replica" : String.valueOf(replica.registration()),
                replica != null && replica.isLeader() ? PrivateState.ofLeader(replica) : "");
        return new BrokerView(config.nodeId(),
                new ProcessView(epoch, previousEpoch, synced, machine.hasLostPower()), image,
                log == null ? new ReplicaView(List.of(), 0, null, null, null) : viewOf(log, replica),
                new StorageView(log == null ? List.of() : PrivateState.staged(log), shard.isInTurn(),
                        machine.durableOffset(), machine.isMarked(), io.running()),
                writers.unanswered(),
                proposal, writers.question(), nextReport(), internals.toString());
    }

    private ReplicaView viewOf(PartitionLog log, @Nullable Partition replica) {
        List<StoredValue> values = log.read(0, log.logEndOffset(), Integer.MAX_VALUE,
                true) instanceof LogRead.Records(var region) ? StoredValue.decode(FetchAnswer.bytesOf(region))
                        : List.of();
        if (values.size() != log.logEndOffset())
            throw new IllegalStateException(
                    "Read " + values + " of a log that ends at " + log.logEndOffset());
        return new ReplicaView(values, (int) log.highWatermark(),
                replica != null && replica.isLeader() ? PrivateState.followers(replica) : null,
                position, replica == null || position != null ? null : progressOf(replica));
    }

    /** A fetcher reports less than the log only in a session that has begun with a fetch from the log's end. */
    private @Nullable FetchPosition progressOf(Partition replica) {
        FetchPosition replicated = setup.pipelines() ? replica.fetching().replicated() : null;
        return replicated != null && PrivateState.hasLeaderAnswered(replica) ? replicated : null;
    }

    /** Asks for the position after each input, as a fetcher does, since that may start a flush. */
    private void updatePosition() {
        Partition replica = find();
        position = replica == null ? null : replica.fetching().nextFetch();
    }

    /** The first heartbeat may only ask the shard for the end of a log that has just been opened. */
    private LogEndReport nextReport() {
        logEnds.report();
        shard.finish();
        return logEnds.report();
    }
}
