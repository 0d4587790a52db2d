package io.tidemark.testing.system.migration;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.RawKafkaClient;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.system.migration.TopicContents.Row;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchRequest;

/**
 * What clients get from a node that leads all {@linkplain AgedTopic aged topics} and coordinates all groups.
 *
 * @param groupOffsets the committed offsets with their metadata, by group and partition
 */
record ServedState(Map<TopicPartition, ServedLog> logs, Map<String, String> groupOffsets) {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final short EPOCHS_VERSION = 4;

    /** What a consumer has read of a partition, and between which offsets. */
    private record Reading(long start, long end, List<Row> rows) {}

    /** @param lastEpochs the leader epochs up to which their ends are requested */
    static ServedState read(ServerCluster cluster, int leader, Map<TopicPartition, Integer> lastEpochs)
            throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", cluster.bootstrapServers());
        Map<TopicPartition, Reading> all = consume(client, "read_uncommitted");
        Map<TopicPartition, Reading> committed = consume(client, "read_committed");
        Map<TopicPartition, ServedLog> logs = new LinkedHashMap<>();
        try (RawKafkaClient raw = new RawKafkaClient(cluster.clientAddress(leader),
                (int) PATIENCE.toMillis())) {
            for (TopicPartition partition : AgedTopic.allPartitions()) {
                Reading whole = requireNonNull(all.get(partition));
                Reading stable = requireNonNull(committed.get(partition));
                logs.put(partition,
                        new ServedLog(new ServedLog.Bounds(whole.start(), stable.end(), whole.end()),
                                stable.rows(), whole.rows(),
                                epochEnds(raw, partition, requireNonNull(lastEpochs.get(partition)))));
            }
        }
        return new ServedState(logs, groupOffsets(client));
    }

    private static Map<TopicPartition, Reading> consume(Map<String, Object> client, String isolation) {
        try (KafkaConsumer<String, String> consumer = TopicContents.consumer(client,
                Map.of("isolation.level", isolation, "auto.offset.reset", "none", "fetch.max.wait.ms", 10))) {
            consumer.assign(AgedTopic.allPartitions());
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment(), PATIENCE);
            Map<TopicPartition, Reading> read = new HashMap<>();
            consumer.beginningOffsets(consumer.assignment(), PATIENCE).forEach((partition, start) -> {
                consumer.seek(partition, start);
                read.put(partition,
                        new Reading(start, requireNonNull(ends.get(partition)), new ArrayList<>()));
            });
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (!unread(consumer, ends).isEmpty() && System.nanoTime() < deadline) {
                consumer.poll(Duration.ofMillis(50)).forEach(
                        each -> requireNonNull(read.get(new TopicPartition(each.topic(), each.partition())))
                                .rows()
                                .add(Row.of(each)));
            }
            assertThat(unread(consumer, ends)).as("where a consumer with %s is stuck", isolation).isEmpty();
            return read;
        }
    }

    private static List<String> unread(KafkaConsumer<String, String> consumer,
            Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().filter(end -> consumer.position(end.getKey()) < end.getValue())
                .map(end -> end.getKey() + " at " + consumer.position(end.getKey()) + " of " + end.getValue())
                .toList();
    }

    private static List<Long> epochEnds(RawKafkaClient raw, TopicPartition partition, int lastEpoch)
            throws IOException {
        List<OffsetForLeaderEpochResponseData> responses = raw.pipeline(ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                EPOCHS_VERSION,
                IntStream.rangeClosed(0, lastEpoch).mapToObj(epoch -> request(partition, epoch)).toList());
        List<EpochEndOffset> ends = responses.stream()
                .map(each -> each.topics().find(partition.topic()).partitions().getFirst()).toList();
        assertThat(ends).as("the epochs of %s", partition).allMatch(each -> each.errorCode() == 0);
        return ends.stream().map(EpochEndOffset::endOffset).toList();
    }

    private static OffsetForLeaderEpochRequestData request(TopicPartition partition, int epoch) {
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData()
                .setReplicaId(FetchRequest.CONSUMER_REPLICA_ID);
        request.topics().add(new OffsetForLeaderTopic().setTopic(partition.topic()).setPartitions(
                List.of(new OffsetForLeaderPartition().setPartition(partition.partition())
                        .setLeaderEpoch(epoch))));
        return request;
    }

    private static Map<String, String> groupOffsets(Map<String, Object> client) throws Exception {
        Map<String, String> offsets = new TreeMap<>();
        try (Admin admin = Admin.create(client)) {
            for (String group : AgingClients.GROUPS)
                admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get()
                        .forEach((partition, commit) -> offsets.put(group + " " + partition,
                                commit.offset() + " " + commit.metadata()));
        }
        return offsets;
    }

    ServedLog log(TopicPartition partition) {
        return requireNonNull(logs.get(partition));
    }

    int recordCount() {
        return logs.values().stream().mapToInt(each -> each.all().size()).sum();
    }

    /** @param isCompacting whether the compacted topics may lack records that determine no final value */
    List<String> differencesFrom(ServedState kafka, boolean isCompacting) {
        List<String> found = new ArrayList<>();
        for (AgedTopic topic : AgedTopic.values()) {
            for (TopicPartition partition : topic.partitions())
                log(partition).differencesFrom(kafka.log(partition), isCompacting && topic.isCompacted())
                        .forEach(each -> found.add(partition + ": " + each));
        }
        if (!groupOffsets.equals(kafka.groupOffsets))
            found.add("the groups have " + groupOffsets + " instead of " + kafka.groupOffsets);
        return found;
    }
}
