package io.tidemark.broker.group.lag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.GroupLogFormat;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metrics.MetricPage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Tests the series on the page, which have the names and labels of the well-known exporter. */
class GroupSeriesTest {
    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final long NOW_MS = 100_000;

    private final MetricPage page = new MetricPage();

    private static ClusterImage image(MetadataRecord... topics) {
        List<MetadataRecord> events = new ArrayList<>();
        for (int id = 1; id <= 3; id++)
            events.addAll(List.of(Events.registered(id, id), Events.unfenced(id, id)));
        events.addAll(List.of(topics));
        return ClusterImage.EMPTY.replay(events, 1).after();
    }

    private static GroupRecord committed(String group, String topic, int partition, long offset,
            Uuid topicId) {
        return new GroupRecord.OffsetCommitted(group, new TopicPartition(topic, partition),
                new CommittedOffset(offset, -1, "", 0, -1, topicId, CommittedOffset.NOT_ON_COPY));
    }

    private static GroupsState groups(GroupRecord... records) {
        GroupLogFormat format = new GroupLogFormat();
        GroupsState state = format.empty();
        for (GroupRecord record : records)
            state = format.replay(state, record);
        return state;
    }

    @Test
    void theProgressOfARedriveHasNoSeries() {
        String letters = AutomaticLetterTopic.of("orders", "g").name();
        List<String> ids = new ArrayList<>();
        new CommittedOffsets(List.of(groups(committed("g-redrive", letters, 0, 1, ORDERS),
                committed("h-redrive", letters, 0, 1, ORDERS))), image())
                .forEachGroup(each -> ids.add(each.id()));
        assertThat(ids).containsExactly("h-redrive");
    }

    private List<String> lines() {
        return page.toString().lines().filter(line -> !line.startsWith("#")).toList();
    }

    @Test
    void eachCommittedOffsetHasItsLag() throws Exception {
        CommittedOffsets groups = new CommittedOffsets(
                List.of(groups(committed("billing", "orders", 0, 70, Uuid.ZERO_UUID),
                        committed("billing", "orders", 1, 100, ORDERS),
                        new GroupRecord.GroupStored("billing",
                                new StoredGroup("consumer", 1, null, null, 0, List.of())))),
                image(Events.topic(ORDERS, "orders"), Events.created(Events.partition(ORDERS, 0, 1, 2)),
                        Events.created(Events.partition(ORDERS, 1, 1, 2))));
        for (PartitionOffsets each : groups.partitions())
            each.setEnds(new PartitionEnds(each.partition(), 0, 100, 100));
        GroupSeries series = new GroupSeries(page, NOW_MS);
        groups.forEachGroup(series::add);

        assertThat(lines()).containsExactly(
                "kafka_consumergroup_current_offset{consumergroup=\"billing\",topic=\"orders\",partition=\"0\"} 70",
                "kafka_consumergroup_current_offset{consumergroup=\"billing\",topic=\"orders\",partition=\"1\"} 100",
                "kafka_consumergroup_current_offset_sum{consumergroup=\"billing\",topic=\"orders\"} 170",
                "kafka_consumergroup_lag{consumergroup=\"billing\",topic=\"orders\",partition=\"0\"} 30",
                "kafka_consumergroup_lag{consumergroup=\"billing\",topic=\"orders\",partition=\"1\"} 0",
                "kafka_consumergroup_lag_sum{consumergroup=\"billing\",topic=\"orders\"} 30",
                "kafka_consumergroup_members{consumergroup=\"billing\"} 0",
                "tidemark_consumergroup_lag_seconds{consumergroup=\"billing\",topic=\"orders\",partition=\"1\"} 0",
                "tidemark_consumergroup_uncommitted_lag{consumergroup=\"billing\",topic=\"orders\"} 0");
    }

    @Test
    void theLiveBrokersAreOnThePageOfOneBroker() {
        ClusterImage image = image(Events.fenced(1, 1));
        BrokerSeries.add(1, image.brokers(), page);
        BrokerSeries.add(3, image.brokers(), page);
        assertThat(lines()).isEmpty();

        BrokerSeries.add(2, image.brokers(), page);

        assertThat(lines()).hasSize(3).contains("kafka_brokers 2")
                .anyMatch(line -> line.matches("kafka_broker_info\\{address=\".+:\\d+\",id=\"3\"} 1"));
    }

    @Test
    void offsetsOfDeletedTopicsAreLeftOut() {
        CommittedOffsets groups = new CommittedOffsets(
                List.of(groups(committed("g", "deleted", 0, 1, Uuid.ZERO_UUID),
                        committed("g", "orders", 0, 2, new Uuid(9, 9)),
                        committed("g", "orders", 1, 3, ORDERS),
                        committed("h", "orders", 0, 4, Uuid.ZERO_UUID),
                        committed("h", "orders", 5, 5, ORDERS))),
                image(Events.topic(ORDERS, "orders"), Events.created(Events.partition(ORDERS, 0, 1)),
                        Events.created(Events.partition(ORDERS, 1, 1))));

        assertThat(groups.partitions()).extracting(PartitionOffsets::number, PartitionOffsets::offsets)
                .containsExactly(tuple("0", new TreeSet<>(List.of(4L))),
                        tuple("1", new TreeSet<>(List.of(3L))));
        List<Integer> sizes = new ArrayList<>();
        groups.forEachGroup(each -> sizes.add(each.positions().size()));
        assertThat(sizes).containsExactly(1, 1);
    }

    @Test
    void theOffsetsThatAreReadForAPageAreBounded() {
        GroupsState state = groups(IntStream.range(0, 1_000)
                .mapToObj(each -> committed("g", "orders", each, 1, ORDERS)).toArray(GroupRecord[]::new));
        int read = CommittedOffsets.MAX_OFFSETS / 1_000;
        List<Integer> sizes = new ArrayList<>();
        new CommittedOffsets(Collections.nCopies(read + 1, state),
                image(Events.topic(ORDERS, "orders"), Events.created(Events.partition(ORDERS, 0, 1))))
                .forEachGroup(each -> sizes.add(each.positions().size()));
        assertThat(sizes.subList(read - 1, sizes.size())).containsExactly(1, 0);
    }

    @Test
    void eachPartitionIsOnThePageOfOneBroker() throws Exception {
        ClusterImage image = image(Events.topic(ORDERS, "orders"),
                Events.created(Events.partition(ORDERS, 0, 2, 1).clearIsr().addIsr(2)),
                Events.created(Events.partition(ORDERS, 1, 3, 1).setLeader(1)),
                Events.created(Events.partition(ORDERS, 2, 3, 2).clearIsr().setLeader(-1)));
        PartitionEnds ends = new PartitionEnds(new TopicIdPartition(ORDERS, 1, "orders"), 5, 8, 7);
        PartitionSeries series = new PartitionSeries(1, image.brokers(), page);
        for (int i = 0; i < 3; i++)
            series.add(image.topics().all().iterator().next(), i, i == 1 ? ends : null);

        assertThat(lines()).containsExactly(
                "kafka_topic_partition_current_offset{topic=\"orders\",partition=\"1\"} 8",
                "kafka_topic_partition_in_sync_replica{topic=\"orders\",partition=\"1\"} 2",
                "kafka_topic_partition_in_sync_replica{topic=\"orders\",partition=\"2\"} 0",
                "kafka_topic_partition_leader{topic=\"orders\",partition=\"1\"} 1",
                "kafka_topic_partition_leader_is_preferred{topic=\"orders\",partition=\"1\"} 0",
                "kafka_topic_partition_leader_is_preferred{topic=\"orders\",partition=\"2\"} 0",
                "kafka_topic_partition_oldest_offset{topic=\"orders\",partition=\"1\"} 5",
                "kafka_topic_partition_replicas{topic=\"orders\",partition=\"1\"} 2",
                "kafka_topic_partition_replicas{topic=\"orders\",partition=\"2\"} 2",
                "kafka_topic_partition_under_replicated_partition{topic=\"orders\",partition=\"1\"} 0",
                "kafka_topic_partition_under_replicated_partition{topic=\"orders\",partition=\"2\"} 1");
    }
}
