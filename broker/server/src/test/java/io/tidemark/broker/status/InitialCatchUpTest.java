package io.tidemark.broker.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InitialCatchUpTest {
    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final long NEW_EPOCH = 30;

    private final InitialCatchUp catchUp = new InitialCatchUp(3);
    private ClusterImage image = ClusterImage.EMPTY;

    /** The process first replays the time in which its predecessor was in sync. */
    @BeforeEach
    void restartBroker() {
        catchUp.onRegistered(NEW_EPOCH);
        for (int id = 1; id <= 3; id++)
            apply(Events.registered(id, id), Events.unfenced(id, id));
        apply(Events.topic(TOPIC, "t"), Events.created(Events.partition(TOPIC, 0, 1, 2, 3)),
                Events.created(Events.partition(TOPIC, 1, 1, 2, 3)));
        change(0, change -> change.isr(BrokerIds.of(1, 2)));
        change(1, change -> change.isr(BrokerIds.of(1, 2)));
        apply(Events.fenced(3, 3), Events.registered(3, NEW_EPOCH), Events.unfenced(3, NEW_EPOCH));
    }

    @Test
    void itWaitsOnceForItsOwnReplicas() {
        assertThat(catchUp.notReadyBecause())
                .hasValue("Replicas that have not caught up since the start: 2.");
        change(0, change -> change.isr(BrokerIds.of(1, 3)));
        assertThat(catchUp.notReadyBecause()).isPresent();
        change(1, change -> change.isr(BrokerIds.of(1, 3)));
        assertThat(catchUp.notReadyBecause()).isEmpty();

        change(1, change -> change.isr(BrokerIds.of(1)));
        assertThat(catchUp.notReadyBecause()).isEmpty();
    }

    @Test
    void partitionsWithoutALeaderAreNotAwaited() {
        for (int partition = 0; partition < 2; partition++)
            change(partition, change -> change.isr(BrokerIds.NONE).leader(PartitionImage.NO_LEADER));
        assertThat(catchUp.notReadyBecause()).isEmpty();
    }

    @Test
    void aDeletedTopicIsNotAwaited() {
        apply(Events.topicDeleted(TOPIC));
        assertThat(catchUp.notReadyBecause()).isEmpty();
    }

    private void change(int partition, UnaryOperator<PartitionChangeBuilder> change) {
        PartitionImage was = Objects.requireNonNull(image.topics().partition(TOPIC, partition));
        apply(change.apply(new PartitionChangeBuilder(TOPIC, partition, was)).toRecord().orElseThrow());
    }

    private void apply(MetadataRecord... events) {
        ClusterDelta delta = image.replay(List.of(events), image.endOffset() + 1);
        image = delta.after();
        catchUp.onDelta(delta);
    }
}
