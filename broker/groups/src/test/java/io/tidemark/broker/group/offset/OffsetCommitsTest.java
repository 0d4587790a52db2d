package io.tidemark.broker.group.offset;

import static io.tidemark.broker.group.offset.OffsetsFixture.commitOf;
import static io.tidemark.broker.group.offset.OffsetsFixture.errors;
import static io.tidemark.broker.group.offset.OffsetsFixture.partition;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine.Log;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class OffsetCommitsTest {
    private final OffsetsFixture offsets = new OffsetsFixture();

    @Test
    void theResponseAndTheOffsetAppearOnceTheRecordsAreCommitted() {
        offsets.committed("g", "t", 0, 5);
        offsets.runtime.log(Log.WAITS);
        List<OffsetCommitResponseData> responses = offsets.commit(commitOf("g", "t", 0, 6));

        assertThat(responses).isEmpty();
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(5);

        offsets.runtime.commitOne();
        assertThat(errors(responses.getFirst())).containsExactly(Errors.NONE);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(6);
    }

    @Test
    void tooLongMetadataFailsOnlyItsOwnPartition() {
        OffsetCommitRequestData request = commitOf("g", "t", 0, 3);
        request.topics().getFirst()
                .setPartitions(List.of(partition(0, 3, "x".repeat(OffsetsFixture.METADATA_MAX)),
                        partition(1, 4, "x".repeat(OffsetsFixture.METADATA_MAX + 1)), partition(2, 5, null)));

        assertThat(errors(offsets.commit(request).getFirst())).containsExactly(Errors.NONE,
                Errors.OFFSET_METADATA_TOO_LARGE, Errors.NONE);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(3);
        assertThat(offsets.offset("g", "t", 1)).isEqualTo(-1);
        assertThat(offsets.offset("g", "t", 2)).isEqualTo(5);
    }

    @Test
    void aRequestWithoutRecordsGetsItsResponseAtOnce() {
        offsets.runtime.log(Log.WAITS);
        OffsetCommitRequestData tooLong = commitOf("g", "t", 0, 3);
        tooLong.topics().getFirst().setPartitions(List.of(partition(0, 3, "x".repeat(99))));

        assertThat(errors(offsets.commit(tooLong).getFirst()))
                .containsExactly(Errors.OFFSET_METADATA_TOO_LARGE);
        assertThat(offsets.commit(new OffsetCommitRequestData().setGroupId("g")).getFirst().topics())
                .isEmpty();
    }

    @Test
    void onlyMembersCommitForAGroupInUse() {
        offsets.runtime.step(step -> offsets.members.join("g", step, "t"));

        assertThat(errors(offsets.commit(commitOf("g", "t", 0, 5)).getFirst()))
                .containsExactly(Errors.UNKNOWN_MEMBER_ID);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(-1);
        offsets.committed("g", "t", 0, 6);
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(6);
    }

    @Test
    void errorsOfAppendsAreTranslatedForClients() {
        Map.of(Errors.MESSAGE_TOO_LARGE, Errors.INVALID_COMMIT_OFFSET_SIZE, Errors.NOT_COORDINATOR,
                Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_NOT_AVAILABLE)
                .forEach((appended, expected) -> {
                    offsets.runtime.refuseWith(appended);
                    assertThat(errors(offsets.commit(commitOf("g", "t", 0, 5)).getFirst()))
                            .containsExactly(expected);
                });
        assertThat(offsets.offset("g", "t", 0)).isEqualTo(-1);
    }

    @Test
    void aGroupIdTooLongForTheLogIsRefused() {
        assertThat(errors(offsets.commit(commitOf("g".repeat(40_000), "t", 0, 5)).getFirst()))
                .containsExactly(Errors.INVALID_GROUP_ID);
    }
}
