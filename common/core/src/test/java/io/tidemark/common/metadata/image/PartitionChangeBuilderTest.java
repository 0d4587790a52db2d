package io.tidemark.common.metadata.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionChanged;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class PartitionChangeBuilderTest {
    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final ReplicaDirectories DIRECTORIES = ReplicaDirectories
            .of(List.of(new Uuid(5, 1), new Uuid(5, 2)));
    private final PartitionImage was = new PartitionReplay()
            .created(Events.partition(TOPIC, 0, 1, 2).setPartitionEpoch(7).setLeaderEpoch(3).build());

    @Test
    void anEditThatChangesNothingIsNoEvent() {
        Optional<MetadataRecord> record = builder().isr(BrokerIds.of(1, 2))
                .leader(1)
                .replicas(BrokerIds.of(1, 2))
                .addingReplicas(BrokerIds.NONE)
                .directories(ReplicaDirectories.UNKNOWN)
                .toRecord();
        assertThat(record).isEmpty();
    }

    @Test
    void anotherLeaderIsAnotherLeaderEpoch() {
        PartitionChanged event = event(builder().isr(BrokerIds.of(2)).leader(2));
        assertThat(event.getLeaderEpoch()).isEqualTo(4);
        assertThat(event.getPartitionEpoch()).isEqualTo(8);
        assertThat(event.getReplicasList()).isEmpty();
        assertThat(replayed(event)).hasToString(
                "leader 2, leader epoch 4, partition epoch 8, replicas [1, 2], isr [2]");
    }

    @Test
    void aListThatBecomesEmptyIsSaidToBe() {
        PartitionChanged event = event(builder().isr(BrokerIds.NONE).leader(PartitionImage.NO_LEADER));
        assertThat(event.getEmptiedList()).containsExactly(PartitionChanged.ISR_FIELD_NUMBER);
        assertThat(replayed(event).isr().isEmpty()).isTrue();
        assertThat(replayed(event).hasLeader()).isFalse();
    }

    @Test
    void directoriesGoWithTheReplicasTheyAreOf() {
        PartitionImage with = replayed(event(builder().directories(DIRECTORIES)));
        assertThat(with.directories()).isEqualTo(DIRECTORIES);
        assertThat(with.directories().get(1)).isEqualTo(new Uuid(5, 2));
        BrokerIds reversed = BrokerIds.of(2, 1);
        PartitionChangeBuilder moved = new PartitionChangeBuilder(TOPIC, 0, with).replicas(reversed);
        assertThat(new PartitionReplay().changed(with, event(moved)).directories().isUnknown())
                .isTrue();
        PartitionChangeBuilder same = new PartitionChangeBuilder(TOPIC, 0, with).directories(DIRECTORIES)
                .replicas(reversed);
        assertThat(new PartitionReplay().changed(with, event(same)).directories())
                .isEqualTo(DIRECTORIES);
    }

    private PartitionChangeBuilder builder() {
        return new PartitionChangeBuilder(TOPIC, 0, was);
    }

    private PartitionImage replayed(PartitionChanged event) {
        return new PartitionReplay().changed(was, event);
    }

    private static PartitionChanged event(PartitionChangeBuilder builder) {
        return builder.toRecord().orElseThrow().getPartitionChanged();
    }

    @Test
    void anIsrThatIsCompleteAgainTakesNoMemory() {
        Uuid id = new Uuid(7, 7);
        ClusterImage image = ClusterImage.EMPTY.replay(List.of(Events.registered(1, 0), Events.unfenced(1, 0),
                Events.topic(id, "topic"), Events.created(Events.partition(id, 0, 1, 2, 3))), 1).after();
        for (BrokerIds isr : List.of(BrokerIds.of(1, 2), BrokerIds.of(1, 2, 3))) {
            PartitionImage was = Objects.requireNonNull(image.topics().partition(id, 0));
            image = image.replay(new PartitionChangeBuilder(id, 0, was).isr(isr).toRecord().orElseThrow());
        }
        PartitionImage now = Objects.requireNonNull(image.topics().partition(id, 0));
        assertThat(now.isr()).isSameAs(now.replicas());
    }
}
