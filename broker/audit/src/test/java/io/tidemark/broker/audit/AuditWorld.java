package io.tidemark.broker.audit;

import io.tidemark.broker.peer.ProduceMessages;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEvent;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.ImageReader;
import io.tidemark.common.metadata.image.ImageWriter;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.MalformedSnapshot;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.audit.ChangeAudit;
import io.tidemark.controller.audit.ChangeOrigin;
import io.tidemark.controller.call.AuditReport;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Three brokers with their real writers, and a controller with the real decisions about events. The network delays,
 * reorders and drops requests, also those of brokers that have died since, and each broker's metadata lags.
 */
final class AuditWorld {
    static final int BROKERS = 3;
    static final AuditActor ANN = new AuditActor("User:ann", "10.1.2.3");
    private static final long STEPS = 10_000_000;
    private static final NodeConfig CONFIG = NodeConfigs.of("audit.enable=true", "super.users=User:root",
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");

    /** One process of a broker. */
    final class Broker {
        final SimulatedProcess process;
        final SimulatedShard shard;
        final AuditRecorder recorder;
        private ClusterImage known = image;

        Broker(int id) {
            process = scheduler.process("broker-" + id + "-" + nextId++);
            shard = process.shard("metadata");
            recorder = new AuditRecorder(id, "BROKERS", scheduler.clock(), random);
            shard.execute(() -> {
                TrailWriters writers = new TrailWriters(
                        new TrailContext(id, shard, scheduler.clock(), () -> known),
                        () -> AuditWorld.this::send, AuditWorld.this::report);
                writers.add(recorder, 600_000, ids -> ids.accept(nextId++));
                writers.every(30, () -> known = random.oneIn(isCalm ? 1 : 4) ? image : known);
            });
        }
    }

    final SeededRandomness random;
    private final SimulatedScheduler scheduler;
    private final SimulatedShard network;
    private final ChangeAudit audit;
    private final Map<Integer, Broker> brokers = new HashMap<>();
    private List<ModelPartition> partitions = List.of();
    private Uuid topicId = Uuid.ZERO_UUID;
    private ClusterImage image = ClusterImage.EMPTY;
    private long nextId = 1;
    boolean isCalm = true;
    /** Whether the leaders refuse all writes, as with too few replicas. */
    boolean isStalled;

    AuditWorld(long seed) {
        scheduler = new SimulatedScheduler(seed);
        random = new SeededRandomness(seed);
        network = scheduler.shard("network");
        audit = new ChangeAudit(CONFIG, scheduler.clock());
        commit(List.of(Events.barrier(1), Events.clusterFormed("c1"),
                Events.featureLevel(KnownFeatures.METADATA_VERSION, KnownFeatures.WITH_AUDIT_TRAIL)));
        for (int id = 1; id <= BROKERS; id++) {
            commit(List.of(Events.registered(id, id), Events.unfenced(id, id)));
            brokers.put(id, new Broker(id));
        }
        createTopic();
    }

    // ---- the controller

    ClusterImage image() {
        return image;
    }

    private void commit(List<MetadataRecord> records) {
        image = image.replay(records, image.endOffset() + 1).after();
    }

    /** Sets a config of a group, and returns whether the controller has accepted that. */
    boolean change(AuditActor actor, String group, String value) {
        ChangeAudit.Audited audited = audit.complete(image,
                List.of(Events.config(ConfigResourceType.GROUP, group, Map.of("key", value))),
                new ChangeOrigin(actor, "IncrementalAlterConfigs", false));
        commit(audited.records());
        return audited.refusal().isEmpty();
    }

    /** The next controller has nothing but a snapshot. */
    void replaceController() throws MalformedSnapshot {
        ImageReader reader = new ImageReader();
        for (ImageWriter snapshot = new ImageWriter(image); snapshot.hasNext();)
            reader.accept(snapshot.next());
        image = reader.finish();
        commit(List.of(Events.barrier(image.epoch() + 1)));
    }

    private void report(AuditReport report, Runnable done) {
        later(() -> {
            if (!isLost())
                commit(audit.onReport(image, report));
            later(done);
        });
    }

    /** Creates the audit topic, in place of the one that exists. */
    void createTopic() {
        if (!partitions.isEmpty())
            commit(List.of(Events.topicDeleted(topicId)));
        topicId = new Uuid(7, nextId++);
        commit(List.of(Events.topic(topicId, AuditTopic.NAME)));
        partitions = Stream.generate(ModelPartition::new).limit(AuditTopic.PARTITIONS).toList();
        for (int number = 0; number < partitions.size(); number++) {
            commit(List.of(Events.created(Events.partition(topicId, number, 1, 2, 3))));
            partitions.get(number).elect(1, stateOf(number).leaderEpoch(), random);
        }
    }

    private PartitionImage stateOf(int number) {
        return Objects.requireNonNull(image.topics().partition(topicId, number));
    }

    void elect(int number, int leader) {
        if (leader == stateOf(number).leader())
            return;
        commit(List.of(new PartitionChangeBuilder(topicId, number, stateOf(number)).leader(leader).toRecord()
                .orElseThrow()));
        ModelPartition partition = partitions.get(number);
        partition.elect(leader, stateOf(number).leaderEpoch(), random);
        later(partition::commit);
    }

    // ---- the brokers

    Broker broker(int id) {
        return Objects.requireNonNull(brokers.get(id));
    }

    /** Kills a broker, moves its leaderships, and starts it again. */
    void kill(int id) {
        broker(id).process.kill();
        for (int number = 0; number < partitions.size(); number++) {
            if (stateOf(number).leader() == id)
                elect(number, id % BROKERS + 1);
        }
        brokers.put(id, new Broker(id));
    }

    List<AuditEvent> events(int partition) {
        return partitions.get(partition).committedEvents();
    }

    void runForMs(long ms) {
        scheduler.runForMs(ms, STEPS);
    }

    // ---- the network

    private boolean isLost() {
        return !isCalm && random.oneIn(10);
    }

    private void later(Runnable task) {
        long delayMs = random.nextInt(!isCalm && random.oneIn(8) ? 4_000 : 20);
        network.execute(() -> network.schedule(delayMs, task));
    }

    private void send(int brokerId, short version, ApiMessage request, int timeoutMs,
            Consumer<@Nullable ApiMessage> callback) {
        boolean isAnswered = !isLost();
        // The connection breaks, but the request may still arrive, even after the next attempt.
        if (!isAnswered)
            network.execute(() -> callback.accept(null));
        later(() -> serve(brokerId, request, response -> {
            if (isAnswered)
                later(() -> callback.accept(response));
        }));
    }

    private void serve(int brokerId, ApiMessage request, Consumer<ApiMessage> respond) {
        ModelPartition metadata = partitions.getFirst();
        switch (request) {
            case ProduceRequestData produce -> produce(brokerId, produce.topicData().iterator().next(),
                    error -> respond.accept(
                            ProduceMessages
                                    .response(new PartitionProduceResponse().setErrorCode(error.code()))));
            case ListOffsetsRequestData list -> respond.accept(new ListOffsetsResponseData()
                    .setTopics(List.of(new ListOffsetsTopicResponse().setPartitions(List.of(
                            new ListOffsetsPartitionResponse().setOffset(metadata.highWatermark())
                                    .setErrorCode(
                                            check(brokerId, topicId, metadata,
                                                    list.topics().getFirst().partitions().getFirst()
                                                            .currentLeaderEpoch())
                                                    .code()))))));
            case FetchRequestData fetch -> {
                FetchTopic topic = fetch.topics().getFirst();
                FetchPartition wanted = topic.partitions().getFirst();
                respond.accept(new FetchResponseData().setResponses(List.of(new FetchableTopicResponse()
                        .setPartitions(List.of(metadata.fetch(wanted.fetchOffset()).setErrorCode(
                                check(brokerId, topic.topicId(), metadata, wanted.currentLeaderEpoch())
                                        .code()))))));
            }
            default -> throw new AssertionError(request);
        }
    }

    private Errors check(int brokerId, Uuid topic, ModelPartition partition, int leaderEpoch) {
        if (!topic.equals(topicId))
            return Errors.UNKNOWN_TOPIC_ID;
        return brokerId == partition.leader && leaderEpoch == partition.leaderEpoch ? Errors.NONE
                : Errors.NOT_LEADER_OR_FOLLOWER;
    }

    private void produce(int brokerId, TopicProduceData topic, Consumer<Errors> respond) {
        PartitionProduceData data = topic.partitionData().getFirst();
        ModelPartition partition = partitions.get(data.index());
        int epoch = partition.leaderEpoch;
        Errors error = isStalled ? Errors.NOT_ENOUGH_REPLICAS
                : check(brokerId, topic.topicId(), partition, epoch);
        if (error == Errors.NONE)
            error = partition.append((MemoryRecords) data.records());
        if (error != Errors.NONE) {
            respond.accept(error);
            return;
        }
        later(() -> {
            if (partition.leaderEpoch == epoch)
                partition.commit();
            respond.accept(check(brokerId, topic.topicId(), partition, epoch));
        });
    }
}
