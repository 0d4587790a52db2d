package io.tidemark.broker.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.replication.repair.RepairRequest;
import io.tidemark.replication.repair.RepairResponse;
import io.tidemark.replication.repair.RepairResponse.Batches;
import io.tidemark.replication.repair.RepairResponse.NoCopy;
import io.tidemark.replication.repair.RepairResponse.Unavailable;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 1 repairs a partition with replicas 1 to 4, of which 2 leads and 4 is not in sync. */
class ReplicaCopiesTest {
    private static final Uuid TOPIC = new Uuid(3, 3);
    private static final TopicIdPartition PARTITION = new TopicIdPartition(TOPIC, 0, "t");
    private static final int BATCH_RECORDS = 10;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("shard");
    private final Map<Integer, PartitionData> answers = new HashMap<>();

    /** The brokers that send no records, and where their logs end. */
    private final Map<Integer, Long> logEndOffsets = new HashMap<>();
    private final List<Integer> asked = new ArrayList<>();
    private final List<FetchRequestData> requests = new ArrayList<>();
    private final List<RepairResponse> responses = new ArrayList<>();
    private ClusterImage image = cluster();
    private final ReplicaCopies copies = new ReplicaCopies(shard, 1, () -> image, this::send);

    private static ClusterImage cluster() {
        ClusterImage cluster = ClusterImage.EMPTY;
        for (int id = 1; id <= 4; id++)
            cluster = cluster.replay(Events.registered(id, id)).replay(Events.unfenced(id, id));
        return cluster.replay(Events.topic(TOPIC, "t")).replay(Events.created(
                Events.partition(TOPIC, 0, 1, 2, 3, 4).clearIsr().addAllIsr(List.of(1, 2, 3)).setLeader(2)));
    }

    /** Brokers without an answer are silent. */
    private void send(int broker, short version, ApiMessage request, int timeoutMs,
            Consumer<@Nullable ApiMessage> callback) {
        asked.add(broker);
        requests.add((FetchRequestData) request);
        long offset = requests.getLast().topics().getFirst().partitions().getFirst().fetchOffset();
        Long end = logEndOffsets.get(broker);
        PartitionData answer = end == null ? answers.get(broker)
                : error(offset > end ? Errors.OFFSET_OUT_OF_RANGE : Errors.NONE);
        shard.schedule(answer == null ? timeoutMs : 1, () -> callback.accept(answer == null ? null
                : new FetchResponseData().setResponses(List.of(
                        new FetchableTopicResponse().setTopicId(TOPIC).setPartitions(List.of(answer))))));
    }

    private static PartitionData error(Errors error) {
        return new PartitionData().setErrorCode(error.code()).setRecords(MemoryRecords.EMPTY);
    }

    /** Batches of ten records each, which begin at these offsets. */
    private static PartitionData batches(int cutBytes, long... offsets) {
        ByteBuffer all = ByteBuffer.allocate(10_000);
        SimpleRecord[] records = new SimpleRecord[BATCH_RECORDS];
        Arrays.fill(records, new SimpleRecord(new byte[10]));
        for (long offset : offsets)
            all.put(MemoryRecords.withRecords(offset, Compression.NONE, records).buffer());
        all.flip().limit(all.limit() - cutBytes);
        return new PartitionData().setRecords(MemoryRecords.readableRecords(all));
    }

    private RepairResponse fetch(long from, long to, Integer... excluded) {
        shard.run(() -> copies.fetch(new RepairRequest(PARTITION, from, to, 1 << 20, Set.of(excluded)),
                responses::add));
        scheduler.runForMs(10L * ReplicaCopies.TIMEOUT_MS, 100_000);
        assertThat(responses).hasSize(1);
        return responses.removeFirst();
    }

    private static List<Long> offsets(Batches batches) {
        List<Long> offsets = new ArrayList<>();
        MemoryRecords.readableRecords(batches.records()).batches()
                .forEach(each -> offsets.add(each.baseOffset()));
        return offsets;
    }

    @Test
    void theLeaderIsAskedFirstAsAReaderBelowTheHighWatermark() {
        answers.put(2, batches(0, 100, 110, 120, 130));
        assertThat(fetch(103, 120)).isInstanceOfSatisfying(Batches.class, found -> {
            assertThat(found.brokerId()).isEqualTo(2);
            assertThat(offsets(found)).containsExactly(100L, 110L);
            assertThat(found.endOffset()).isEqualTo(120);
        });
        assertThat(requests).singleElement().satisfies(request -> {
            assertThat(request.replicaState().replicaId()).isNegative();
            assertThat(request.topics().getFirst().partitions().getFirst().fetchOffset()).isEqualTo(103);
        });
    }

    @Test
    void aResponseThatEndsEarlierSaysThatMoreMayFollow() {
        answers.put(2, batches(20, 100, 110, 120));
        assertThat(fetch(100, 140)).isInstanceOfSatisfying(Batches.class, found -> {
            assertThat(offsets(found)).as("without the partial one").containsExactly(100L, 110L);
            assertThat(found.endOffset()).isEqualTo(RepairResponse.MORE);
        });
    }

    @Test
    void aCompactedRangeHasNoBatches() {
        answers.put(2, batches(0, 150));
        assertThat(fetch(100, 120)).isInstanceOfSatisfying(Batches.class, found -> {
            assertThat(offsets(found)).isEmpty();
            assertThat(found.endOffset()).isEqualTo(150);
        });
    }

    @Test
    void theNextReplicaIsAskedWhereOneIsDamagedDeadOrExcluded() {
        answers.put(3, error(Errors.CORRUPT_MESSAGE));
        answers.put(4, batches(0, 100));
        assertThat(fetch(100, 110)).isInstanceOfSatisfying(Batches.class,
                found -> assertThat(found.brokerId()).isEqualTo(4));
        assertThat(asked).containsExactly(2, 3, 4);
        asked.clear();
        assertThat(fetch(100, 110, 2, 3)).isInstanceOf(Batches.class);
        assertThat(asked).containsExactly(4);
    }

    @Test
    void thereIsNoCopyOnceEveryReplicaHasSaidSo() {
        answers.put(2, error(Errors.CORRUPT_MESSAGE));
        answers.put(3, error(Errors.OFFSET_OUT_OF_RANGE));
        answers.put(4, error(Errors.CORRUPT_MESSAGE));
        assertThat(fetch(100, 110)).isEqualTo(new NoCopy());
        assertThat(fetch(100, 110, 2, 3, 4)).isEqualTo(new NoCopy());
    }

    @ParameterizedTest
    @ValueSource(longs = {90, 100})
    void aFollowerThatIsStuckBeforeTheRangeIsNotWaitedFor(long logEndOffset) {
        answers.put(2, error(Errors.CORRUPT_MESSAGE));
        logEndOffsets.putAll(Map.of(3, logEndOffset, 4, logEndOffset));
        assertThat(fetch(100, 110)).isEqualTo(new NoCopy());

        answers.remove(2);
        assertThat(fetch(100, 110)).as("the leader may have it").isEqualTo(new Unavailable());
    }

    @Test
    void aFollowerWhoseHighWatermarkLagsMayHaveACopyLater() {
        answers.put(2, error(Errors.CORRUPT_MESSAGE));
        logEndOffsets.putAll(Map.of(3, 101L, 4, 100L));
        assertThat(fetch(100, 110)).isEqualTo(new Unavailable());
    }

    @Test
    void aFencedReplicaMayHaveACopyLater() {
        answers.put(2, error(Errors.CORRUPT_MESSAGE));
        answers.put(4, error(Errors.CORRUPT_MESSAGE));
        image = image.replay(Events.fenced(3, 3));
        assertThat(fetch(100, 110)).isEqualTo(new Unavailable());
        assertThat(asked).containsExactly(2, 4);
    }

    @Test
    void tooManyRequestsAreRefusedAtOnce() {
        shard.run(() -> {
            for (int i = 0; i <= ReplicaCopies.MAX_REQUESTS; i++)
                copies.fetch(new RepairRequest(PARTITION, 0, 1, 1, Set.of()), responses::add);
        });
        assertThat(responses).containsExactly(new Unavailable());
        scheduler.runForMs(10L * ReplicaCopies.TIMEOUT_MS, 100_000);
        assertThat(responses).hasSize(ReplicaCopies.MAX_REQUESTS + 1);
        responses.clear();
        answers.put(2, batches(0, 0));
        assertThat(fetch(0, 1)).isInstanceOf(Batches.class);
    }

    @Test
    void garbageIsNoCopy() {
        for (int id = 2; id <= 4; id++)
            answers.put(id, new PartitionData()
                    .setRecords(MemoryRecords.readableRecords(ByteBuffer.allocate(200))));
        assertThat(fetch(100, 110)).isEqualTo(new Unavailable());
    }
}
