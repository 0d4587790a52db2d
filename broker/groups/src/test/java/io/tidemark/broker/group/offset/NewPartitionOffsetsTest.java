package io.tidemark.broker.group.offset;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class NewPartitionOffsetsTest {
    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final TopicPartition ADDED = new TopicPartition("orders", 2);

    private final OffsetsFixture fixture = new OffsetsFixture();

    NewPartitionOffsetsTest() {
        replay(Events.registered(1, 1), Events.unfenced(1, 1), Events.topic(ORDERS, "orders"), partition(0),
                partition(1));
        fixture.committed("billing", "orders", 0, 7);
    }

    private static MetadataRecord partition(int number) {
        return Events.created(Events.partition(ORDERS, number, 1));
    }

    private List<AddedPartitions> replay(MetadataRecord... records) {
        ClusterDelta delta = fixture.image.replay(List.of(records), fixture.image.endOffset());
        fixture.image = delta.after();
        return AddedPartitions.in(delta, SteppedMachine.WALL_MS + fixture.runtime.nowMs());
    }

    private void addPartition() {
        announce(replay(partition(2)));
    }

    private void createTopic(Uuid id, String name) {
        announce(replay(Events.topic(id, name), Events.created(Events.partition(id, 0, 1))));
        fixture.runtime.passMs(1_000);
    }

    private void announce(List<AddedPartitions> added) {
        fixture.runtime.step(step -> fixture.offsets.newPartitions().add(added, step));
    }

    private Set<TopicPartition> stored(String group) {
        return fixture.runtime.committed().offsets(group).keySet();
    }

    @Test
    void aGroupWithOffsetsInTheTopicGetsZeroInTheAddedPartitionOnly() {
        fixture.committed("other", "returns", 0, 1);

        addPartition();
        fixture.runtime.passMs(1);

        assertThat(stored("billing")).containsExactly(new TopicPartition("orders", 0), ADDED);
        assertThat(fixture.offset("billing", "orders", 2)).isZero();
        assertThat(fixture.offset("billing", "orders", 1)).isEqualTo(-1);
        assertThat(fixture.offset("other", "orders", 2)).isEqualTo(-1);
    }

    @Test
    void aFetchGetsZeroWhileTheAppendFailsAndTheAppendIsRepeated() {
        fixture.runtime.refuseWith(Errors.NOT_ENOUGH_REPLICAS);
        addPartition();
        assertThat(fixture.offset("billing", "orders", 2)).isZero();
        fixture.runtime.passMs(1);
        assertThat(fixture.offset("billing", "orders", 2)).isZero();
        assertThat(stored("billing")).doesNotContain(ADDED);

        fixture.commitAtOnce();
        fixture.runtime.passMs(NewPartitionOffsets.RETRY_MS);
        assertThat(stored("billing")).contains(ADDED);
    }

    @Test
    void aCommitThatComesFirstStaysAlsoInATransaction() {
        fixture.committed("exact", "orders", 0, 7);
        addPartition();
        fixture.committed("billing", "orders", 2, 5);
        fixture.commit(OffsetsFixture.commitOf("exact", "orders", 2, 6), 1);

        fixture.runtime.passMs(1);
        fixture.runtime.endTransaction(1, true);

        assertThat(fixture.offset("billing", "orders", 2)).isEqualTo(5);
        assertThat(fixture.offset("exact", "orders", 2)).isEqualTo(6);
    }

    @Test
    void aCoordinatorThatBeginsAfterTheAdditionCompletesIt() {
        fixture.offsets.newPartitions().inherit(replay(partition(2)));

        fixture.crash(0);
        fixture.runtime.passMs(1);

        assertThat(stored("billing")).contains(ADDED);
    }

    @Test
    void aSubscriberWithoutOffsetsBeginsAtZeroForAWhileButStoresNothing() {
        fixture.runtime.step(step -> fixture.members.join("early", step, "orders"));
        addPartition();
        fixture.runtime.passMs(1);
        fixture.runtime.step(step -> fixture.members.join("late", step, "orders"));

        assertThat(fixture.offset("early", "orders", 2)).isZero();
        assertThat(fixture.offset("late", "orders", 2)).isEqualTo(-1);
        assertThat(stored("early")).isEmpty();

        fixture.runtime.passMs(AddedPartitions.RECENT_MS);
        assertThat(fixture.offset("early", "orders", 2)).isEqualTo(-1);
    }

    @Test
    void aGroupThatRunsWhileATopicIsCreatedBeginsAtZeroThereOnceItSubscribes() {
        fixture.runtime.step(step -> fixture.members.join("by-name", step, "returns"));
        fixture.runtime.step(step -> fixture.members.join("by-pattern", step, "orders"));
        createTopic(new Uuid(2, 2), "returns");
        fixture.runtime.step(step -> fixture.members.join("late", step, "returns"));
        createTopic(new Uuid(3, 3), "refunds");

        assertThat(fixture.offset("by-name", "returns", 0)).isZero();
        assertThat(fixture.offset("late", "returns", 0)).isEqualTo(-1);
        assertThat(fixture.offset("billing", "returns", 0)).isEqualTo(-1);
        assertThat(fixture.offset("by-pattern", "returns", 0)).isEqualTo(-1);
        fixture.runtime.step(step -> fixture.members.join("by-pattern", step, "orders", "returns"));
        assertThat(fixture.offset("by-pattern", "returns", 0)).isZero();
        assertThat(fixture.offset("by-pattern", "orders", 0)).isEqualTo(-1);
        assertThat(stored("by-name")).isEmpty();
    }

    @Test
    void aPassReachesMoreGroupsThanFitIntoOneSlice() {
        List<String> groups = IntStream.range(0, ObsoleteOffsets.PER_SLICE).mapToObj(each -> "g" + each)
                .toList();
        groups.forEach(each -> fixture.committed(each, "orders", 0, 1));

        addPartition();
        fixture.runtime.passMs(100);

        assertThat(groups).allMatch(each -> stored(each).contains(ADDED));
    }

    @Test
    void theZeroExpiresWithTheGroupsOtherOffsets() {
        fixture.runtime.passMs(OffsetsFixture.RETENTION_MS / 2);
        addPartition();

        fixture.runtime.passMs(OffsetsFixture.RETENTION_MS / 2 + OffsetsFixture.CHECK_INTERVAL_MS);

        assertThat(stored("billing")).isEmpty();
    }
}
