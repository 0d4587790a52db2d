package io.tidemark.broker.group.offset;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine.Log;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Offsets that are committed within producers' transactions (KIP-98, KIP-447). */
class TransactionalOffsetsTest {
    private static final String UNSTABLE = "UNSTABLE_OFFSET_COMMIT -1";

    private final OffsetsFixture offsets = new OffsetsFixture();

    private void write(String group, int partition, long offset, long producerId) {
        assertThat(offsets.commit(OffsetsFixture.commitOf(group, "t", partition, offset), producerId))
                .extracting(OffsetsFixture::errors).containsExactly(List.of(Errors.NONE));
    }

    @Test
    void stableOffsetsAreRefusedUntilTheTransactionHasEnded() {
        offsets.committed("g", "t", 0, 5);
        offsets.runtime.log(Log.WAITS);
        assertThat(offsets.commit(OffsetsFixture.commitOf("g", "t", 0, 6), 1)).isEmpty();
        assertThat(offsets.stable("g", "t", 0)).as("not committed yet").isEqualTo(UNSTABLE);
        offsets.commitAtOnce();
        assertThat(offsets.stable("g", "t", 0)).isEqualTo(UNSTABLE);
        assertThat(offsets.stable("g", "t", 1)).isEqualTo("-1");
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(5);

        offsets.runtime.endTransaction(1, true);
        assertThat(offsets.stable("g", "t", 0)).isEqualTo("6");
        write("g", 0, 7, 1);
        offsets.runtime.endTransaction(1, false);
        assertThat(offsets.stable("g", "t", 0)).isEqualTo("6");
    }

    @Test
    void withoutMemberInformationAnyGroupAcceptsTheCommit() {
        offsets.runtime.step(step -> offsets.members.join("g", step, "t"));
        OffsetCommitRequestData request = OffsetsFixture.commitOf("g", "t", 0, 6);
        assertThat(OffsetsFixture.errors(offsets.commit(request).getFirst()))
                .containsExactly(Errors.UNKNOWN_MEMBER_ID);
        assertThat(OffsetsFixture.errors(offsets.commit(request, 1).getFirst())).containsExactly(Errors.NONE);
        assertThat(OffsetsFixture.errors(offsets.commit(request.setMemberId("none"), 1).getFirst()))
                .containsExactly(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void pendingOffsetsAndTheirGroupsDoNotExpire() {
        offsets.committed("g", "t", 0, 5);
        write("g", 0, 6, 1);
        offsets.runtime.step(step -> offsets.members.join("h", step));
        offsets.runtime.step(step -> offsets.members.leave("h", step));
        write("h", 0, 7, 1);
        offsets.runtime.passMs(3 * OffsetsFixture.RETENTION_MS);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(5);
        assertThat(offsets.runtime.committed().group("h")).isNotNull();

        offsets.runtime.endTransaction(1, false);
        offsets.runtime.passMs(2 * OffsetsFixture.CHECK_INTERVAL_MS);
        assertThat(offsets.runtime.committed().groupIds()).isEmpty();
    }

    @Test
    void aCommitDoesNotRestoreDeletedOffsets() {
        write("group", 0, 1, 1);
        write("offset", 0, 2, 1);
        write("topic", 0, 3, 1);
        write("left", 0, 4, 1);
        assertThat(offsets.deleteGroup("group")).containsExactly(Errors.NONE);
        assertThat(offsets.delete("offset", "t", 0)).extracting(OffsetDeleteResponseData::errorCode)
                .containsExactly(Errors.NONE.code());
        assertThat(offsets.runtime.newest().groupIds()).containsExactly("left", "topic");
        offsets.runtime.endTransaction(1, true);
        assertThat(offsets.runtime.committed().groupIds()).containsExactly("left", "topic");
        assertThat(offsets.deleteGroup("group")).containsExactly(Errors.GROUP_ID_NOT_FOUND);
    }

    @Test
    void pendingOffsetsOfADeletedTopicAreDeletedButNotThoseOfItsSuccessor() {
        Uuid before = new Uuid(1, 1);
        Uuid now = new Uuid(2, 2);
        commit("old", before, 1);
        commit("both", before, 1);
        commit("both", now, 2);
        offsets.runtime.step(step -> offsets.offsets.deletions().topicDeleted("t", before, step));
        offsets.runtime.endTransaction(2, true);
        offsets.runtime.endTransaction(1, true);
        assertThat(offsets.runtime.newest().groupIds()).containsExactly("both");
        assertThat(offsets.fetch(new OffsetFetchRequestGroup().setGroupId("both").setTopics(null)).topics())
                .hasSize(1);
    }

    private void commit(String group, Uuid topicId, long producerId) {
        OffsetCommitRequestData request = OffsetsFixture.commitOf(group, "t", 0, 7);
        request.topics().getFirst().setTopicId(topicId);
        offsets.commit(request, producerId);
    }
}
