package io.tidemark.broker.transaction.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.request.ProduceListener;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.throttle.ReplicationThrottles;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** A partition that broker 1 leads as the only ISR member, with its verifier; the test plays the coordinator. */
final class VerifierFixture {
    static final TopicIdPartition ID = new TopicIdPartition(new Uuid(1, 1), 0, "t");
    static final int COORDINATOR = 7;
    static final int PAUSE_MS = 20;
    static final int MAX_MS = 100;
    private static final int SELF = 1;
    private static final int OTHER = 2;
    private static final int MAX_STEPS = 1_000_000;
    private static final int MAX_IO_MS = 50;

    private final SeededRandomness random = new SeededRandomness(1);
    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedProcess process = scheduler.process("broker");
    final SimulatedShard shard = process.shard("shard");
    int coordinator = COORDINATOR;
    private final List<AddPartitionsToTxnRequestData> requests = new ArrayList<>();
    private final Queue<Consumer<@Nullable ApiMessage>> unanswered = new ArrayDeque<>();
    private final LogStore store = openLogs();
    private final Partition partition = open();
    final ShardTransactionVerifier verifier = new ShardTransactionVerifier(shard, scheduler.clock(),
            _ -> new PartitionLookup.Hosted(partition),
            _ -> coordinator, (broker, _, request, _, answer) -> {
                requests.add((AddPartitionsToTxnRequestData) request);
                unanswered.add(answer);
            }, new ShardTransactionVerifier.RetryBackoff(PAUSE_MS, MAX_MS));
    private int epoch;
    private final Map<Short, Integer> sequences = new HashMap<>();

    VerifierFixture() {
        lead(true);
    }

    private LogStore openLogs() {
        SimulatedDisk disk = new SimulatedDisk(1);
        LogEnvironment owner = new LogEnvironment(disk, scheduler.clock(), random, faults, 10);
        try {
            return LogStore.open(new LogStore.Setup(disk, scheduler.clock(), random,
                    faults, _ -> owner, _ -> LogConfig.DEFAULT, 1),
                    List.of(Path.of("/data"), Path.of("/other")), SELF, "cluster");
        } catch (LogDirectoryRefusedException e) {
            throw new AssertionError(e);
        }
    }

    private Partition open() {
        PartitionLog log = store.create(ID.topicPartition(), ID.topicId());
        ReplicaContext context = new ReplicaContext(SELF, shard, scheduler.clock(),
                process.pool("io", 1, 10, MAX_IO_MS), faults, (_, _) -> {}, new AllAlive(), _ -> {},
                ReplicationLimits.DEFAULT, new ReplicationThrottles(scheduler.clock(), 1, 1));
        return new Partition(context, ID, ID.topic(), log, directory(), 1);
    }

    private LogDirectory directory() {
        return Objects.requireNonNull(store.directoryOf(ID.topicPartition()));
    }

    private static final class AllAlive implements ClusterMetadata {
        @Override
        public long ownBrokerEpoch() {
            return 10;
        }

        @Override
        public boolean mayJoinIsr(int brokerId, long brokerEpoch) {
            return true;
        }

        @Override
        public boolean isAlive(int brokerId) {
            return true;
        }
    }

    PartitionLog log() {
        return partition.log();
    }

    /** Begins another epoch in which this broker leads, or the other one. */
    void lead(boolean leads) {
        epoch++;
        int leader = leads ? SELF : OTHER;
        shard.run(() -> partition.assign(new PartitionRegistration(leader, epoch, epoch,
                BrokerIds.of(SELF, OTHER), BrokerIds.of(leader), null)));
        passMs(0);
    }

    /** Moves the log to another directory, up to the point where appends wait for the switch. */
    void hold() {
        LogDirectory other = store.directories().stream().filter(each -> !each.equals(directory()))
                .findFirst().orElseThrow();
        BackgroundCopyThrottle throttle = new BackgroundCopyThrottle(1, () -> Long.MAX_VALUE,
                scheduler.clock().monotonicNanos());
        shard.run(() -> partition.moveTo(store, throttle, other));
        while (!partition.isMoveCompleting())
            passMs(1);
    }

    /** Requests a write, on the shard or not; its immediate effects have happened on return. */
    void addOrVerify(TransactionalProducer producer, boolean isAdded, Consumer<Errors> callback) {
        onShard(() -> verifier.addOrVerify(ID.topicPartition(),
                new ShardTransactionVerifier.PendingWrite(producer, isAdded, true, callback)));
    }

    private void onShard(Runnable task) {
        if (shard.inShard()) {
            task.run();
            return;
        }
        shard.run(task);
        passMs(0);
    }

    void passMs(long ms) {
        scheduler.runForMs(ms, MAX_STEPS);
    }

    // ---- the log

    /** Appends a record of the producer's transaction. */
    void append(TransactionalProducer producer) {
        int sequence = sequences.merge(producer.epoch(), 1, Integer::sum) - 1;
        append(MemoryRecords.withTransactionalRecords(Compression.NONE, producer.id(), producer.epoch(),
                sequence, new SimpleRecord(scheduler.clock().wallMs(), new byte[1], new byte[1])),
                AppendOrigin.CLIENT);
    }

    /** Appends the marker that ends the producer's transaction. */
    void marker(TransactionalProducer producer, short markersEpoch) {
        onShard(() -> {
            verifier.onMarker(ID.topicPartition(), producer.id());
            append(MemoryRecords.withEndTransactionMarker(scheduler.clock().wallMs(), producer.id(),
                    markersEpoch, new EndTransactionMarker(ControlRecordType.COMMIT, 0)),
                    markersEpoch == producer.epoch() ? AppendOrigin.MARKER : AppendOrigin.LATER_MARKER);
        });
    }

    private void append(MemoryRecords records, AppendOrigin origin) {
        partition.append(new ProduceRequest(records.buffer(), origin, 1, 1_000, ProduceRequest.ANY_EPOCH,
                new ProduceListener() {
                    @Override
                    public void recordsDone() {}

                    @Override
                    public void answered(ProduceResult produceResult) {
                        assertThat(produceResult.error()).isEqualTo(Errors.NONE);
                    }
                }));
    }

    // ---- the coordinator

    /** All requests so far. */
    List<AddPartitionsToTxnRequestData> requests() {
        return requests;
    }

    /** Responds to the oldest open request, with the same error for all partitions. */
    void respond(Errors error) {
        AddPartitionsToTxnRequestData request = requests.get(requests.size() - unanswered.size());
        AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData();
        request.transactions().forEach(transaction -> {
            AddPartitionsToTxnResult result = new AddPartitionsToTxnResult()
                    .setTransactionalId(transaction.transactionalId());
            response.resultsByTransaction().add(result);
            transaction.topics().forEach(topic -> {
                AddPartitionsToTxnTopicResult ofTopic = new AddPartitionsToTxnTopicResult()
                        .setName(topic.name());
                result.topicResults().add(ofTopic);
                topic.partitions().forEach(each -> ofTopic.resultsByPartition()
                        .add(new AddPartitionsToTxnPartitionResult().setPartitionIndex(each)
                                .setPartitionErrorCode(error.code())));
            });
        });
        unanswered.remove().accept(response);
        passMs(0);
    }

    /** The connection closes before a response. */
    void disconnect() {
        unanswered.remove().accept(null);
        passMs(0);
    }
}
