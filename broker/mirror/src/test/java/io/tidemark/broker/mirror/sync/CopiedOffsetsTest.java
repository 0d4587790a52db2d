package io.tidemark.broker.mirror.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.common.mirror.MirrorFinding;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class CopiedOffsetsTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(7, 7), 0, "orders");

    private final SyncFindings findings = new SyncFindings();
    private final OffsetFetchResponsePartition offset = new OffsetFetchResponsePartition()
            .setCommittedOffset(10)
            .setCommittedLeaderEpoch(3).setMetadata("note");
    private final CopiedOffsets offsets = new CopiedOffsets("shop", Map.of(PARTITION, offset));

    private List<String> committedUpTo(Map<TopicIdPartition, Long> ends) {
        return offsets.clamped(ends, findings).toCommit(List.of(OffsetTable.EMPTY), _ -> true, 0).topics()
                .stream()
                .flatMap(each -> each.partitions().stream())
                .map(each -> each.committedOffset() + " " + each.committedLeaderEpoch() + " "
                        + each.committedMetadata())
                .toList();
    }

    @Test
    void anOffsetWithinTheCopyIsUnchanged() {
        assertThat(committedUpTo(Map.of(PARTITION, 10L))).containsExactly("10 3 note");
        assertThat(findings.toList()).isEmpty();
    }

    @Test
    void aClampedOffsetLosesItsEpochAndBlocksThePromotion() {
        assertThat(committedUpTo(Map.of(PARTITION, 9L))).containsExactly("9 -1 note");
        assertThat(findings.toList()).singleElement().matches(MirrorFinding::getBlocking);
    }

    @Test
    void anEpochIsRemovedIfOnlyTheCopyWouldShowATruncation() {
        assertThat(epochWithEnds(10, 10)).isEqualTo(3);
        assertThat(epochWithEnds(0, 10)).isEqualTo(-1);
        assertThat(epochWithEnds(9, 9)).as("the source has truncated its log").isEqualTo(3);
    }

    private int epochWithEnds(long here, long atSource) {
        return offsets.withValidEpochs(endsFromLeader(here), endsFromLeader(atSource)).offsets().values()
                .iterator().next().committedLeaderEpoch();
    }

    private Map<EpochEndQuery, Long> endsFromLeader(long end) {
        return EpochEndQuery.ask(offsets.epochsNotWithin(Map.of()), -1, _ -> 1, (_, request) -> {
            assertThat(request.topics().find("orders").partitions().getFirst().leaderEpoch()).isEqualTo(3);
            var response = new OffsetForLeaderEpochResponseData();
            response.topics().add(new OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult()
                    .setTopic("orders").setPartitions(
                            List.of(new OffsetForLeaderEpochResponseData.EpochEndOffset()
                                    .setEndOffset(end))));
            return response;
        });
    }

    @Test
    void anUnknownEndMakesTheRoundIncomplete() {
        assertThat(committedUpTo(Map.of())).isEmpty();
        assertThat(findings.isComplete()).isFalse();
    }

    @Test
    void anOffsetWithAnErrorMakesTheRoundIncomplete() {
        offset.setErrorCode(Errors.UNSTABLE_OFFSET_COMMIT.code());
        assertThat(offsets.isUnstable()).isTrue();
        assertThat(committedUpTo(Map.of(PARTITION, 10L))).isEmpty();
        assertThat(findings.isComplete()).isFalse();
    }

    @Test
    void aPromotedTopicGetsNoOffset() {
        assertThat(offsets.toCommit(List.of(OffsetTable.EMPTY), _ -> false, 0).topics()).isEmpty();
    }

    @Test
    void anEqualOffsetIsWrittenOnlyIfItIsOldOrNotReplicated() {
        OffsetTable stored = OffsetTable.EMPTY.plus(PARTITION.topicPartition(),
                new CommittedOffset(10, 3, "note", 100, CommittedOffset.NO_TIMESTAMP, PARTITION.topicId(),
                        CommittedOffset.NOT_ON_COPY));
        assertThat(offsets.toCommit(List.of(stored, stored), _ -> true, 100).topics()).isEmpty();
        assertThat(offsets.toCommit(List.of(stored, stored), _ -> true, 101).topics()).hasSize(1);
        assertThat(offsets.toCommit(List.of(stored, OffsetTable.EMPTY), _ -> true, 100).topics()).hasSize(1);
    }
}
