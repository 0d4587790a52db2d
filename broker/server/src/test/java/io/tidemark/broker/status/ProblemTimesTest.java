package io.tidemark.broker.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SimulatedClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProblemTimesTest {
    private static final Uuid TOPIC = new Uuid(1, 1);

    private final SimulatedClock clock = new SimulatedClock();
    private final ProblemTimes times = new ProblemTimes(clock);
    private ClusterImage image = ClusterImage.EMPTY;

    @BeforeEach
    void registerThreeBrokers() {
        List<MetadataRecord> events = new ArrayList<>();
        for (int id = 1; id <= 3; id++)
            events.addAll(List.of(Events.registered(id, id), Events.unfenced(id, id)));
        apply(false, events);
    }

    @Test
    void timeCountsFromTheFirstProblemToTheRecovery() {
        createPartitions(1);
        apply(true, List.of(Events.inControlledShutdown(3, 3)));
        change(0, change -> change.isr(BrokerIds.of(1, 2)));
        clock.advanceMs(100);
        apply(true, List.of(Events.fenced(3, 3)));
        change(0, change -> change.isr(BrokerIds.of(1)));
        clock.advanceMs(20);
        assertThat(times.brokerUnavailableMs(3)).hasValue(120);
        assertThat(times.outOfSyncMs(TOPIC, 0, 3)).hasValue(120);
        assertThat(times.outOfSyncMs(TOPIC, 0, 2)).hasValue(20);
        assertThat(times.outOfSyncMs(TOPIC, 0, 1)).isEmpty();

        change(0, change -> change.isr(BrokerIds.of(1, 2, 3)));
        assertThat(times.outOfSyncMs(TOPIC, 0, 3)).isEmpty();
        clock.advanceMs(5);
        change(0, change -> change.isr(BrokerIds.of(1, 2)));
        assertThat(times.outOfSyncMs(TOPIC, 0, 3)).hasValue(0);
    }

    @Test
    void partitionWithoutALeaderHasATimeOfItsOwn() {
        createPartitions(1);
        change(0, change -> change.isr(BrokerIds.of(1)));
        clock.advanceMs(10);
        change(0, change -> change.isr(BrokerIds.NONE).leader(PartitionImage.NO_LEADER));
        clock.advanceMs(1);
        assertThat(times.leaderlessMs(TOPIC, 0)).hasValue(1);
        assertThat(times.outOfSyncMs(TOPIC, 0, 2)).hasValue(11);
        change(0, change -> change.isr(BrokerIds.of(2)).leader(2));
        assertThat(times.leaderlessMs(TOPIC, 0)).isEmpty();
        assertThat(times.outOfSyncMs(TOPIC, 0, 1)).hasValue(1);
    }

    @Test
    void whatBeganBeforeTheNodeRegisteredHasNoTime() {
        createPartitions(1);
        apply(false,
                List.of(Events.fenced(3, 3), change(0, image, change -> change.isr(BrokerIds.of(1, 2)))));
        change(0, change -> change.isr(BrokerIds.of(1)));
        clock.advanceMs(7);
        assertThat(times.brokerUnavailableMs(3)).isEmpty();
        assertThat(times.outOfSyncMs(TOPIC, 0, 3)).isEmpty();
        assertThat(times.outOfSyncMs(TOPIC, 0, 2)).hasValue(7);
    }

    @Test
    void deletedTopicIsForgotten() {
        createPartitions(1);
        change(0, change -> change.isr(BrokerIds.of(1)));
        apply(true, List.of(Events.topicDeleted(TOPIC)));
        assertThat(times.outOfSyncMs(TOPIC, 0, 2)).isEmpty();
    }

    @Test
    void furtherProblemsThanTheLimitHaveNoTime() {
        int partitions = ProblemTimes.MAX_RECORDED + 1;
        createPartitions(partitions);
        List<MetadataRecord> failure = new ArrayList<>();
        for (int i = 0; i < partitions; i++)
            failure.add(change(i, image, change -> change.isr(BrokerIds.of(1, 2))));
        apply(true, failure);
        assertThat(times.outOfSyncMs(TOPIC, 0, 3)).hasValue(0);
        assertThat(times.outOfSyncMs(TOPIC, partitions - 1, 3)).isEmpty();
    }

    private void createPartitions(int count) {
        List<MetadataRecord> events = new ArrayList<>(List.of(Events.topic(TOPIC, "t")));
        for (int i = 0; i < count; i++)
            events.add(Events.created(Events.partition(TOPIC, i, 1, 2, 3)));
        apply(true, events);
    }

    private void change(int partition, UnaryOperator<PartitionChangeBuilder> change) {
        apply(true, List.of(change(partition, image, change)));
    }

    private static MetadataRecord change(int partition, ClusterImage image,
            UnaryOperator<PartitionChangeBuilder> change) {
        PartitionImage was = Objects.requireNonNull(image.topics().partition(TOPIC, partition));
        return change.apply(new PartitionChangeBuilder(TOPIC, partition, was)).toRecord().orElseThrow();
    }

    private void apply(boolean isNews, List<MetadataRecord> events) {
        ClusterDelta delta = image.replay(events, image.endOffset() + 1);
        image = delta.after();
        times.onDelta(delta, isNews);
    }

    @LevelCost.Check
    void theCostOfAProblemStaysLevel() {
        LevelCost.require(ProblemTimes.MAX_RECORDED, i -> {
            Uuid id = new Uuid(99, i);
            times.onDelta(image.replay(
                    List.of(Events.topic(id, "t"),
                            Events.created(Events.partition(id, 0, 1, 2).clearIsr().addIsr(1))),
                    image.endOffset()), true);
        });
        assertThat(times.outOfSyncMs(new Uuid(99, 0), 0, 2)).isPresent();
        assertThat(times.outOfSyncMs(new Uuid(99, ProblemTimes.MAX_RECORDED), 0, 2)).isEmpty();
    }
}
