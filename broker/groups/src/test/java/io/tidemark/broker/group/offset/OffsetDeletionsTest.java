package io.tidemark.broker.group.offset;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine;
import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.StoredGroup;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class OffsetDeletionsTest {
    private final OffsetsFixture offsets = new OffsetsFixture();

    private static List<Errors> partitions(OffsetDeleteResponseData response) {
        List<Errors> errors = new ArrayList<>();
        response.topics().forEach(topic -> {
            for (OffsetDeleteResponsePartition partition : topic.partitions())
                errors.add(Errors.forCode(partition.errorCode()));
        });
        return errors;
    }

    private static Errors error(OffsetDeleteResponseData response) {
        return Errors.forCode(response.errorCode());
    }

    @Test
    void deletingAMissingOffsetIsNoError() {
        offsets.committed("g", "t", 0, 5);
        offsets.committed("g", "t", 1, 6);

        assertThat(partitions(offsets.delete("g", "t", 0, 7).getFirst())).containsExactly(Errors.NONE,
                Errors.NONE);
        assertThat(partitions(offsets.delete("g", "t", 0).getFirst())).containsExactly(Errors.NONE);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(-1);
        assertThat(offsets.offset("g", "t", 1)).isEqualTo(6);
    }

    @Test
    void offsetsOfSubscribedTopicsAreNotDeleted() {
        offsets.runtime.step(step -> offsets.members.join("g", step, "read"));
        offsets.committed("g", "read", 0, 5);
        offsets.committed("g", "other", 0, 6);

        assertThat(partitions(offsets.delete("g", "read", 0).getFirst()))
                .containsExactly(Errors.GROUP_SUBSCRIBED_TO_TOPIC);
        assertThat(partitions(offsets.delete("g", "other", 0).getFirst())).containsExactly(Errors.NONE);
        assertThat(offsets.offset("g", "read", 0)).isEqualTo(5);
        assertThat(offsets.offset("g", "other", 0)).isEqualTo(-1);
    }

    @Test
    void missingGroupsAreReported() {
        assertThat(error(offsets.delete("none", "t", 0).getFirst())).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        assertThat(error(offsets.delete("", "t", 0).getFirst())).isEqualTo(Errors.INVALID_GROUP_ID);
        assertThat(offsets.deleteGroup("none")).containsExactly(Errors.GROUP_ID_NOT_FOUND);
        assertThat(offsets.deleteGroup("")).containsExactly(Errors.GROUP_ID_NOT_FOUND);
    }

    @Test
    void aGroupWithoutMembersIsDeletedWithItsOffsets() {
        offsets.runtime.step(step -> offsets.members.join("g", step, "t"));
        offsets.committed("g", "t", 0, 5);
        assertThat(offsets.deleteGroup("g")).containsExactly(Errors.NON_EMPTY_GROUP);

        offsets.runtime.step(step -> offsets.members.leave("g", step));
        assertThat(offsets.deleteGroup("g")).containsExactly(Errors.NONE);
        assertThat(offsets.deleteGroup("g")).containsExactly(Errors.GROUP_ID_NOT_FOUND);
        assertThat(offsets.members.forgotten).containsExactly("g");
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(-1);
        assertThat(offsets.runtime.committed().groupIds()).isEmpty();
    }

    @Test
    void aMemberThatJoinsDuringADeletionIsKept() {
        offsets.committed("g", "t", 0, 5);
        offsets.runtime.log(Log.WAITS);
        List<Errors> response = offsets.deleteGroup("g");
        offsets.members.announce("g");
        offsets.runtime.commitOne();

        assertThat(response).containsExactly(Errors.NONE);
        assertThat(offsets.members.forgotten).isEmpty();
    }

    @Test
    void aGroupOfAHundredThousandOffsetsCanBeDeletedAgainAfterACrashHalfWay() {
        OffsetCommitRequestData request = OffsetsFixture.commitOf("g", "t", 0, 1);
        List<OffsetCommitRequestPartition> partitions = new ArrayList<>();
        for (int i = 0; i < 100_000; i++)
            partitions.add(OffsetsFixture.partition(i, i, ""));
        request.topics().getFirst().setPartitions(partitions);
        offsets.commit(request);
        offsets.runtime.step(step -> offsets.members.leave("g", step));
        offsets.runtime.log(Log.WAITS);

        assertThat(offsets.deleteGroup("g")).isEmpty();
        offsets.crash(100_000 / SteppedMachine.RECORDS_IN_PART);
        assertThat(offsets.runtime.newest().offsets("g")).isEmpty();
        assertThat(offsets.runtime.newest().groupIds()).containsExactly("g");

        offsets.commitAtOnce();
        assertThat(offsets.deleteGroup("g")).containsExactly(Errors.NONE);
        assertThat(offsets.runtime.newest().groupIds()).isEmpty();
    }

    @Test
    void aFailedDeletionIsReportedAndChangesNothing() {
        offsets.committed("g", "t", 0, 5);
        offsets.runtime.refuseWith(Errors.NOT_COORDINATOR);

        assertThat(offsets.deleteGroup("g")).containsExactly(Errors.NOT_COORDINATOR);
        OffsetDeleteResponseData response = offsets.delete("g", "t", 0).getFirst();
        assertThat(error(response)).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(response.topics()).isEmpty();
        assertThat(offsets.members.forgotten).isEmpty();
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(5);
    }

    @Test
    void offsetsOfADeletedTopicAreDeletedButNotThoseOfItsSuccessor() {
        Uuid deleted = new Uuid(1, 1);
        OffsetCommitRequestData later = OffsetsFixture.commitOf("later", "t", 0, 1);
        later.topics().getFirst().setTopicId(new Uuid(2, 2));
        OffsetCommitRequestData before = OffsetsFixture.commitOf("before", "t", 3, 1);
        before.topics().getFirst().setTopicId(deleted);
        offsets.commit(later);
        offsets.commit(before);
        offsets.committed("by name", "t", 0, 1);
        offsets.committed("other", "t2", 0, 1);

        offsets.runtime.step(step -> offsets.offsets.deletions().topicDeleted("t", deleted, step));
        assertThat(offsets.runtime.committed().groupIds()).containsExactly("later", "other");
    }

    @Test
    void offsetsOfOtherProtocolTypesAreNotDeletedWhileTheGroupIsInUse() {
        offsets.committed("g", "t", 0, 1);
        offsets.members.announce("g");
        offsets.runtime.step(step -> step.append(
                List.of(new GroupRecord.GroupStored("g",
                        new StoredGroup("connect", 1, null, null, 0, List.of()))),
                (_, _) -> {}));
        assertThat(error(offsets.delete("g", "t", 0).getFirst())).isEqualTo(Errors.NON_EMPTY_GROUP);
        assertThat(offsets.runtime.newest().offsets("g")).containsKey(new TopicPartition("t", 0));
    }
}
