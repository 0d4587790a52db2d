package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.TieredCluster;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A member each of a classic, a consumer and a share group, which read {@link MigrationWorkload#LINES}. */
final class GroupReaders implements AutoCloseable {
    static final String SHARE_GROUP = MigrationWorkload.PREFIX + "share";
    private static final Duration POLL = Duration.ofMillis(100);

    private record Position(int partition, long offset) {}

    /** What a group has got, and the part of it whose commit or acceptance was confirmed. */
    private record Progress(String group, Set<Position> delivered, Set<Position> confirmed) {
        List<Position> deliver(ConsumerRecords<String, String> records) {
            List<Position> positions = new ArrayList<>();
            records.forEach(each -> positions.add(new Position(each.partition(), each.offset())));
            assertThat(positions).as("delivered to %s after a commit", group).noneMatch(confirmed::contains);
            delivered.addAll(positions);
            return positions;
        }
    }

    private final Map<String, Object> client;
    private final List<Progress> groups = new ArrayList<>();
    private final List<RepeatedStep> members = new ArrayList<>();
    private final List<Closeable> consumers = new ArrayList<>();

    GroupReaders(Map<String, Object> client) {
        this.client = client;
    }

    void start() {
        join("classic");
        join("consumer");
        joinShareGroup();
    }

    private Progress addGroup(String name) {
        groups.add(new Progress(name, ConcurrentHashMap.newKeySet(), new HashSet<>()));
        return groups.getLast();
    }

    private void join(String protocol) {
        Progress progress = addGroup(MigrationWorkload.PREFIX + protocol);
        KafkaConsumer<String, String> consumer = TopicContents.consumer(client,
                Map.of("group.id", progress.group, "group.protocol", protocol));
        consumers.add(consumer);
        consumer.subscribe(List.of(MigrationWorkload.LINES));
        members.add(new RepeatedStep(progress.group, () -> {
            ConsumerRecords<String, String> records = consumer.poll(POLL);
            List<Position> positions = progress.deliver(records);
            consumer.commitSync(records.nextOffsets());
            progress.confirmed.addAll(positions);
        }));
    }

    private void joinShareGroup() {
        Progress progress = addGroup(SHARE_GROUP);
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("group.id", SHARE_GROUP);
        KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(settings,
                new StringDeserializer(),
                new StringDeserializer());
        consumers.add(consumer);
        consumer.setAcknowledgementCommitCallback((offsets, error) -> {
            if (error == null)
                offsets.forEach((partition, accepted) -> accepted
                        .forEach(offset -> progress.confirmed
                                .add(new Position(partition.partition(), offset))));
        });
        consumer.subscribe(List.of(MigrationWorkload.LINES));
        members.add(new RepeatedStep(SHARE_GROUP, () -> progress.deliver(consumer.poll(POLL))));
    }

    /** Waits until each group has got all records that the topic has now. */
    void awaitCaughtUp() throws Exception {
        List<Position> written = TopicContents.read(client, MigrationWorkload.LINES, _ -> true).stream()
                .map(row -> new Position(row.partition(), row.offset())).toList();
        for (Progress each : groups)
            TieredCluster.await(each.group + " has all records", () -> {
                for (RepeatedStep member : members)
                    member.awaitMore(1);
                return each.delivered.containsAll(written);
            });
    }

    /** Lets the members leave their groups, and throws the failure of any. */
    void stop() throws Exception {
        for (RepeatedStep member : members)
            member.stop();
        for (Closeable consumer : consumers)
            consumer.close();
    }

    @Override
    public void close() {
        members.forEach(RepeatedStep::cancel);
    }
}
