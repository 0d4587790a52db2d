package io.tidemark.broker.group.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.peer.Peers;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.replication.log.Batches;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Brokers 2 and 3 lead the partitions; each has the offsets 10 to 19, one record a batch, with their time in seconds. */
class RemotePartitionsTest implements Peers {
    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final int START = 10;
    private static final int END = 20;
    private static final long STEPS = 100_000;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("shard");
    private final RemotePartitions partitions = new RemotePartitions(shard, this, RemotePartitionsTest::image,
            scheduler.clock());
    private final List<Integer> asked = new ArrayList<>();
    private boolean isSilent;

    private static ClusterImage image() {
        List<MetadataRecord> events = new ArrayList<>();
        for (int id = 1; id <= 3; id++)
            events.addAll(List.of(Events.registered(id, id), Events.unfenced(id, id)));
        events.add(Events.topic(TOPIC, "t"));
        for (int i = 0; i < 2 * LeaderQueries.MAX_PARTITIONS; i++)
            events.add(Events.created(Events.partition(TOPIC, i, 2 + i % 2)));
        return ClusterImage.EMPTY.replay(events, 1).after();
    }

    @Override
    public void send(int brokerId, short version, ApiMessage request, int timeoutMs,
            Consumer<@Nullable ApiMessage> callback) {
        asked.add(brokerId);
        shard.execute(() -> callback.accept(isSilent ? null : respond((FetchRequestData) request)));
    }

    /** Responds as a broker does: with one batch although no bytes are wanted. */
    private static FetchResponseData respond(FetchRequestData request) {
        FetchableTopicResponse topic = new FetchableTopicResponse().setTopicId(TOPIC);
        boolean hasRecords = false;
        for (FetchPartition each : request.topics().getFirst().partitions()) {
            PartitionData data = new PartitionData().setPartitionIndex(each.partition())
                    .setLogStartOffset(START);
            topic.partitions().add(data);
            if (each.fetchOffset() < START || each.fetchOffset() > END) {
                data.setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code()).setHighWatermark(-1);
                continue;
            }
            data.setHighWatermark(END).setLastStableOffset(END);
            if (!hasRecords && each.fetchOffset() < END)
                data.setRecords(MemoryRecords.readableRecords(batch(each.fetchOffset())));
            hasRecords |= each.fetchOffset() < END;
        }
        return new FetchResponseData().setResponses(List.of(topic));
    }

    private static ByteBuffer batch(long offset) {
        return Batches.placed(offset, 0, offset * 1_000, new byte[1]);
    }

    private Map<TopicPartition, PartitionEnds> ask(Map<TopicIdPartition, NavigableSet<Long>> committed) {
        partitions.newest(committed);
        scheduler.runForMs(1, STEPS);
        return partitions.newest(committed);
    }

    private static Map<TopicIdPartition, NavigableSet<Long>> committed(int partition, Long... offsets) {
        return Map.of(id(partition), new TreeSet<>(List.of(offsets)));
    }

    private static TopicIdPartition id(int partition) {
        return new TopicIdPartition(TOPIC, partition, "t");
    }

    private static PartitionEnds only(Map<TopicPartition, PartitionEnds> told) {
        assertThat(told).hasSize(1);
        return told.values().iterator().next();
    }

    @Test
    void leadersTellTheEndsAndTheAgesOfRecords() {
        PartitionEnds lag = only(ask(committed(0, 12L, 15L, 20L)));

        assertThat(lag.records(15)).isEqualTo(5);
        assertThat(lag.seconds(15, 20_000)).hasValue(5);
        assertThat(lag.seconds(12, 20_000)).hasValue(8);
        assertThat(lag.seconds(20, 20_000)).hasValue(0);
        assertThat(asked).containsOnly(2);
    }

    @Test
    void offsetsThatDoNotExistAnyMoreCountFromTheLogStart() {
        PartitionEnds lag = only(ask(committed(1, 3L)));

        assertThat(lag.records(3)).isEqualTo(17);
        assertThat(lag.seconds(3, 20_000)).hasValue(10);
    }

    @Test
    void manyPartitionsTakeFewRequestsAndABoundedNumberOfSearches() {
        Map<TopicIdPartition, NavigableSet<Long>> all = new HashMap<>();
        for (int i = 0; i < 2 * LeaderQueries.MAX_PARTITIONS; i++)
            all.putAll(committed(i, 20L));
        assertThat(ask(all)).hasSize(2 * LeaderQueries.MAX_PARTITIONS);
        assertThat(asked).containsExactlyInAnyOrder(2, 3);

        all.replaceAll((_, _) -> new TreeSet<>(List.of(15L)));
        asked.clear();
        ask(all);
        scheduler.runForMs(RemotePartitions.REFRESH_MS, STEPS);
        assertThat(asked).hasSize(2 * (1 + LeaderQueries.MAX_SEARCHES));
    }

    @Test
    void leadersAreAskedOnlyWhileSomebodyWantsToKnow() {
        ask(committed(0, 20L));
        scheduler.runForMs(RemotePartitions.IDLE_MS - 1_000, STEPS);
        assertThat(asked).hasSizeBetween(25, 30);
        scheduler.runForMs(RemotePartitions.REFRESH_MS, STEPS);
        asked.clear();
        scheduler.runForMs(10L * RemotePartitions.REFRESH_MS, STEPS);
        assertThat(asked).isEmpty();
        assertThat(partitions.newest(Map.of())).isEmpty();
        assertThat(ask(committed(0, 20L))).hasSize(1);
    }

    @Test
    void aSilentLeaderKeepsItsLastEnds() {
        ask(committed(0, 20L));
        isSilent = true;
        scheduler.runForMs(2L * RemotePartitions.REFRESH_MS, STEPS);
        assertThat(partitions.newest(committed(0, 20L))).hasSize(1);
    }
}
