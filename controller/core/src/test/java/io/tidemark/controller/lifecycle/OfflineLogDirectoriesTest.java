package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Brokers whose heartbeats report a failed log directory (KIP-858). */
class OfflineLogDirectoriesTest {
    private final LifecycleFixture fixture = new LifecycleFixture();

    private void inDirectory(int index, Uuid directory) {
        PartitionImage was = fixture.partition(index);
        fixture.write(List.of(new PartitionChangeBuilder(LifecycleFixture.TOPIC, index, was)
                .directories(ReplicaDirectories.of(List.of(directory, Uuid.ZERO_UUID))).toRecord()
                .orElseThrow()));
    }

    @Test
    void onlyReplicasInTheFailedDirectoryLoseTheirLeadership() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.topic(new int[] {1, 2}, new int[] {1, 2});
        inDirectory(0, HeartbeatingBroker.directory(1));
        broker.lose(HeartbeatingBroker.directory(1));
        fixture.runForMs(2 * HeartbeatingBroker.HEARTBEAT_MS);

        assertThat(fixture.broker(1).logDirectories()).isEmpty();
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        assertThat(fixture.partition(1).leader()).isEqualTo(1);
        assertThat(fixture.isFenced(1)).isFalse();
    }

    @Test
    void theNextActiveControllerSweepsOnceMoreAndFindsWhatIsLeft() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.topic(new int[] {1, 2});
        broker.lose(HeartbeatingBroker.directory(1));
        fixture.runForMs(2 * HeartbeatingBroker.HEARTBEAT_MS);
        inDirectory(0, HeartbeatingBroker.directory(1));
        fixture.runForMs(4 * HeartbeatingBroker.HEARTBEAT_MS);
        assertThat(fixture.partition(0).leader()).isEqualTo(1);

        fixture.lead();
        fixture.runForMs(4 * HeartbeatingBroker.HEARTBEAT_MS);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        long endOffset = fixture.endOffset();
        fixture.runForMs(8 * HeartbeatingBroker.HEARTBEAT_MS);
        assertThat(fixture.endOffset()).isEqualTo(endOffset);
    }
}
