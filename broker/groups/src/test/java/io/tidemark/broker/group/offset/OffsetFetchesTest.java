package io.tidemark.broker.group.offset;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.junit.jupiter.api.Test;

class OffsetFetchesTest {
    private final OffsetsFixture offsets = new OffsetsFixture();

    @Test
    void fetchOfAllTopicsReturnsEachOneOnceWithItsPartitions() {
        offsets.committed("g", "b", 1, 4);
        offsets.committed("g", "a", 0, 3);
        offsets.committed("g", "b", 0, 5);

        assertThat(offsets.fetch(new OffsetFetchRequestGroup().setGroupId("g").setTopics(null)))
                .isEqualTo(new OffsetFetchResponseGroup().setGroupId("g").setTopics(
                        List.of(new OffsetFetchResponseTopics().setName("a").setPartitions(List.of(of(0, 3))),
                                new OffsetFetchResponseTopics().setName("b")
                                        .setPartitions(List.of(of(0, 5), of(1, 4))))));
        assertThat(offsets.fetch(new OffsetFetchRequestGroup().setGroupId("none").setTopics(null)).topics())
                .isEmpty();
    }

    private static OffsetFetchResponsePartitions of(int partition, long offset) {
        return new OffsetFetchResponsePartitions().setPartitionIndex(partition).setCommittedOffset(offset)
                .setCommittedLeaderEpoch(-1).setMetadata("");
    }

    @Test
    void membersAreNotCheckedAndAMissingOffsetIsNoError() {
        offsets.committed("g", "t", 0, 3);
        OffsetFetchRequestGroup request = new OffsetFetchRequestGroup().setGroupId("g").setMemberId("none")
                .setMemberEpoch(3).setTopics(List
                        .of(new OffsetFetchRequestTopics().setName("t").setPartitionIndexes(List.of(0, 9))));

        assertThat(offsets.fetch(request)).isEqualTo(new OffsetFetchResponseGroup().setGroupId("g")
                .setTopics(List.of(new OffsetFetchResponseTopics().setName("t")
                        .setPartitions(List.of(of(0, 3), of(9, -1))))));
    }

    @Test
    void anOffsetOfADeletedTopicDoesNotApplyToItsSuccessor() {
        Uuid before = new Uuid(1, 1);
        Uuid now = new Uuid(2, 2);
        OffsetCommitRequestData request = OffsetsFixture.commitOf("g", "t", 0, 7);
        request.topics().getFirst().setTopicId(before);
        offsets.commit(request);

        assertThat(offsetOf(before)).isEqualTo(7);
        assertThat(offsetOf(now)).isEqualTo(-1);
        assertThat(offsetOf(Uuid.ZERO_UUID)).as("asked by name").isEqualTo(7);
    }

    private long offsetOf(Uuid topicId) {
        return offsets.fetch(new OffsetFetchRequestGroup().setGroupId("g").setTopics(List.of(
                new OffsetFetchRequestTopics().setName("t").setTopicId(topicId)
                        .setPartitionIndexes(List.of(0)))))
                .topics().getFirst().partitions().getFirst().committedOffset();
    }
}
