package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class IsrChangeReportTest {
    private static final Uuid TOPIC = new Uuid(1, 1);

    private ClusterImage image = ClusterImage.EMPTY;

    @Test
    void brokerThatLeavesManyPartitionsIsReportedOnce() {
        create(7, 1, 2, 3);
        assertThat(isr(1, 3)).containsExactly(
                "Broker 2 left the ISR of 7 partitions led here: t-0, t-1, t-2, t-3, t-4 and 2 more");
        assertThat(isr(1, 2)).containsExactly(
                "Broker 3 left the ISR of 7 partitions led here: t-0, t-1, t-2, t-3, t-4 and 2 more",
                "Broker 2 joined the ISR of 7 partitions led here: t-0, t-1, t-2, t-3, t-4 and 2 more");
    }

    @Test
    void partitionsOfOtherLeadersAreNotReported() {
        create(1, 2, 1);
        assertThat(isr(2)).isEmpty();
        create(1, 1, 2);
        assertThat(isr(1)).containsExactly("Broker 2 left the ISR of 1 partition led here: t-0");
    }

    /** Replaces the topic by a new one, which is led by the first of these replicas. */
    private void create(int partitions, int... replicas) {
        List<MetadataRecord> events = new ArrayList<>();
        for (int i = 0; i < replicas.length; i++)
            events.addAll(
                    List.of(Events.registered(replicas[i], i + 1), Events.unfenced(replicas[i], i + 1)));
        events.add(Events.topic(TOPIC, "t"));
        for (int i = 0; i < partitions; i++)
            events.add(Events.created(Events.partition(TOPIC, i, replicas)));
        image = ClusterImage.EMPTY.replay(events, 1).after();
    }

    private List<String> isr(int... members) {
        List<MetadataRecord> events = new ArrayList<>();
        int partitions = Objects.requireNonNull(image.topics().topic(TOPIC)).partitions().size();
        for (int i = 0; i < partitions; i++) {
            PartitionImage was = Objects.requireNonNull(image.topics().partition(TOPIC, i));
            new PartitionChangeBuilder(TOPIC, i, was).isr(BrokerIds.of(members)).toRecord()
                    .ifPresent(events::add);
        }
        var delta = image.replay(events, image.endOffset() + 1);
        image = delta.after();
        return IsrChangeReport.of(delta, 1);
    }
}
