package io.tidemark.broker.group.offset;

import static io.tidemark.broker.group.offset.OffsetsFixture.CHECK_INTERVAL_MS;
import static io.tidemark.broker.group.offset.OffsetsFixture.RETENTION_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.RecordExpiry;
import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.id.RedriveGroup;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Expiration of offsets (KIP-211). */
class OffsetExpiryTest {
    private final OffsetsFixture offsets = new OffsetsFixture();

    private void join(String... topics) {
        offsets.runtime.step(step -> offsets.members.join("g", step, topics));
    }

    private void leave() {
        offsets.runtime.step(step -> offsets.members.leave("g", step));
    }

    @Test
    void offsetsDoNotExpireWhileTheirTopicIsMirrored() {
        offsets.mirrored.add(Uuid.ZERO_UUID);
        offsets.committed("g", "t", 0, 5);
        offsets.runtime.passMs(3 * RETENTION_MS);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(5);
        offsets.mirrored.clear();
        offsets.runtime.passMs(CHECK_INTERVAL_MS);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(-1);
    }

    @Test
    void theProgressOfARedriveNeitherExpiresNorGoesWithAGroup() {
        String letters = AutomaticLetterTopic.of("t", "g").name();
        offsets.committed("g-redrive", letters, 0, 5);
        offsets.committed("h-redrive", letters, 0, 5);
        OffsetCommitRequestData marked = OffsetsFixture.commitOf("i-redrive", "dlq.own", 0, 6);
        marked.topics().getFirst().partitions().getFirst().setCommittedMetadata(RedriveGroup.MARK);
        offsets.commit(marked);

        offsets.runtime.passMs(3 * RETENTION_MS);

        assertThat(offsets.offset("h-redrive", letters, 0)).as("not the letters of h").isEqualTo(-1);
        assertThat(offsets.offset("i-redrive", "dlq.own", 0)).isEqualTo(6);
        assertThat(offsets.deleteGroup("g-redrive")).containsExactly(Errors.POLICY_VIOLATION);

        offsets.runtime.step(step -> offsets.members.join("g-redrive", step, "t"));
        offsets.committed("g-redrive", "t", 0, 1);
        offsets.runtime.step(step -> offsets.members.leave("g-redrive", step));
        assertThat(offsets.deleteGroup("g-redrive")).as("a consumer's too").containsExactly(Errors.NONE);
        assertThat(offsets.offset("g-redrive", "t", 0)).isEqualTo(-1);
        assertThat(offsets.offset("g-redrive", letters, 0)).isEqualTo(5);
    }

    @Test
    void withoutMembershipOffsetsExpireFromTheCommitOn() {
        offsets.committed("g", "t", 0, 5);
        offsets.runtime.passMs(RETENTION_MS - CHECK_INTERVAL_MS);
        offsets.committed("g", "t", 1, 6);
        offsets.runtime.passMs(CHECK_INTERVAL_MS - 1);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(5);

        offsets.runtime.passMs(CHECK_INTERVAL_MS);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(-1);
        assertThat(offsets.offset("g", "t", 1)).isEqualTo(6);
    }

    @Test
    void offsetsOfAGroupExpireFromItsLastMembersDepartureOn() {
        join("t");
        offsets.committed("g", "t", 0, 5);
        offsets.runtime.passMs(3 * RETENTION_MS);
        leave();
        offsets.runtime.passMs(RETENTION_MS - 1);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(5);

        offsets.runtime.passMs(CHECK_INTERVAL_MS);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(-1);
        assertThat(offsets.runtime.committed().groupIds()).isEmpty();
        assertThat(offsets.members.forgotten).containsExactly("g");
    }

    @Test
    void aCommitForAnEmptyGroupRestartsTheRetention() {
        join("t");
        offsets.committed("g", "t", 0, 5);
        leave();
        offsets.runtime.passMs(RETENTION_MS - 1);
        offsets.committed("g", "t", 0, 0);
        offsets.runtime.passMs(RETENTION_MS / 2);
        assertThat(offsets.offset("g", "t", 0)).isZero();
    }

    @Test
    void offsetsOfUnsubscribedTopicsExpireInAGroupInUse() {
        join("read");
        offsets.committed("g", "read", 0, 5);
        offsets.committed("g", "other", 0, 6);
        offsets.runtime.passMs(RETENTION_MS + CHECK_INTERVAL_MS);

        assertThat(offsets.offset("g", "read", 0)).isEqualTo(5);
        assertThat(offsets.offset("g", "other", 0)).isEqualTo(-1);
    }

    @Test
    void nothingExpiresWhileMembersAreAboutToJoin() {
        offsets.committed("g", "t", 0, 5);
        offsets.members.announce("g");
        offsets.runtime.passMs(2 * RETENTION_MS);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(5);
    }

    @Test
    void anOldClientMaySetTheRetention() {
        offsets.commit(OffsetsFixture.commitOf("short", "t", 0, 5).setRetentionTimeMs(3 * CHECK_INTERVAL_MS));
        offsets.commit(OffsetsFixture.commitOf("long", "t", 0, 5).setRetentionTimeMs(3 * RETENTION_MS));
        offsets.commit(OffsetsFixture.commitOf("ever", "t", 0, 5).setRetentionTimeMs(Long.MAX_VALUE));
        offsets.runtime.passMs(2 * CHECK_INTERVAL_MS);
        assertThat(offsets.runtime.newest().groupIds()).containsExactly("ever", "long", "short");
        offsets.runtime.passMs(2 * RETENTION_MS);
        assertThat(offsets.runtime.newest().groupIds()).containsExactly("ever", "long");
        offsets.runtime.passMs(2 * RETENTION_MS);
        assertThat(offsets.runtime.newest().groupIds()).containsExactly("ever");
    }

    @Test
    void anUncommittedCommitPreventsTheExpiration() {
        offsets.committed("g", "t", 0, 5);
        offsets.runtime.passMs(RETENTION_MS - 1);
        offsets.runtime.log(Log.WAITS);
        assertThat(offsets.commit(OffsetsFixture.commitOf("g", "t", 0, 6))).isEmpty();
        offsets.runtime.passMs(CHECK_INTERVAL_MS);
        offsets.commitAtOnce();
        offsets.runtime.passMs(CHECK_INTERVAL_MS);

        assertThat(offsets.offset("g", "t", 0)).isEqualTo(6);
    }

    @Test
    void manyOffsetsExpireInBatches() {
        List<OffsetCommitRequestPartition> partitions = new ArrayList<>();
        for (int i = 0; i < 3 * RecordExpiry.PER_TURN; i++)
            partitions.add(OffsetsFixture.partition(i, i, ""));
        for (String group : List.of("a", "b")) {
            OffsetCommitRequestData request = OffsetsFixture.commitOf(group, "t", 0, 1);
            request.topics().getFirst().setPartitions(partitions);
            offsets.commit(request);
        }
        offsets.runtime.passMs(RETENTION_MS - 1);
        for (int left = left(), before = left; before > 0; before = left) {
            offsets.runtime.passMs(RecordExpiry.PAUSE_MS / 2);
            left = left();
            assertThat(before - left).isLessThanOrEqualTo(RecordExpiry.PER_TURN);
            assertThat(offsets.runtime.nowMs()).isLessThan(2 * RETENTION_MS);
        }
        assertThat(offsets.runtime.newest().groupIds()).isEmpty();
    }

    private int left() {
        return offsets.runtime.newest().offsets("a").size() + offsets.runtime.newest().offsets("b").size();
    }

    @Test
    void offsetsDoNotExpireWhileARecoveryIsUnconfirmed() {
        offsets.image = ClusterImage.EMPTY.replay(Events.recovered(1), 1).after();
        offsets.committed("g", "t", 0, 5);
        offsets.runtime.passMs(3 * RETENTION_MS);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(5);

        offsets.image = ClusterImage.EMPTY;
        offsets.runtime.passMs(CHECK_INTERVAL_MS);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(-1);
    }

    @Test
    void aFailedExpirationIsRepeatedAtTheNextCheck() {
        offsets.committed("g", "t", 0, 5);
        offsets.runtime.refuseWith(Errors.COORDINATOR_NOT_AVAILABLE);
        offsets.runtime.passMs(RETENTION_MS);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(5);
        offsets.commitAtOnce();
        offsets.runtime.passMs(CHECK_INTERVAL_MS);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(-1);
    }
}
