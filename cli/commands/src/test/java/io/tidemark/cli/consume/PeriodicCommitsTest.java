package io.tidemark.cli.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedClock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeriodicCommitsTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final SimulatedClock clock = new SimulatedClock();
    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
    private boolean isTopicDeleted;
    private final PeriodicCommits commits = new PeriodicCommits(consumer, () -> isTopicDeleted, clock);

    @BeforeEach
    void join() {
        consumer.subscribe(List.of("t"), commits);
        consumer.rebalance(List.of(PARTITION));
    }

    private @Nullable OffsetAndMetadata committed() {
        return consumer.committed(Set.of(PARTITION)).get(PARTITION);
    }

    private void print(long next) {
        commits.printed(Map.of(PARTITION, new OffsetAndMetadata(next)));
    }

    @Test
    void itCommitsOnceASecondAndAtTheEnd() {
        print(1);
        assertThat(committed()).isNull();
        clock.advanceMs(1_000);
        print(2);
        assertThat(committed()).isEqualTo(new OffsetAndMetadata(2));
        print(3);
        assertThat(committed()).isEqualTo(new OffsetAndMetadata(2));
        commits.finish();
        assertThat(committed()).isEqualTo(new OffsetAndMetadata(3));
    }

    @Test
    void aPartitionGoesToAnotherMemberWithItsOffset() {
        print(7);
        commits.onPartitionsRevoked(List.of(PARTITION));
        assertThat(committed()).isEqualTo(new OffsetAndMetadata(7));
    }

    @Test
    void whatIsLostIsLeftToItsNewOwner() {
        print(7);
        commits.onPartitionsLost(List.of(PARTITION));
        commits.finish();
        assertThat(committed()).isNull();
    }

    @Test
    void nothingIsCommittedForADeletedTopic() {
        print(7);
        isTopicDeleted = true;

        commits.onPartitionsRevoked(List.of(PARTITION));
        commits.finish();

        assertThat(committed()).isNull();
    }
}
