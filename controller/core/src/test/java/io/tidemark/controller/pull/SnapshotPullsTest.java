package io.tidemark.controller.pull;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.controller.call.SnapshotChunk;
import io.tidemark.controller.pull.PullHarness.Caller;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SnapshotPullsTest {
    private final PullHarness harness = new PullHarness();
    private final AuthoritativeLog log = harness.log;

    private void commitTopic(int number, int partitions) {
        harness.commit(log.appendTopic(number, partitions));
    }

    private static PullRequest.Builder small(long endOffset) {
        return PullHarness.request(endOffset).setMaxBytes(SnapshotSession.MIN_CHUNK_BYTES);
    }

    private static PullRequest.Builder after(SnapshotChunk chunk) {
        return small(0).setSnapshotEndOffset(chunk.getEndOffset())
                .setSnapshotPosition(chunk.getPosition() + chunk.getBytes().size());
    }

    @Test
    void aSmallImageIsSentInOneChunk() throws Exception {
        harness.activate();
        commitTopic(1, 10);
        SnapshotChunk chunk = harness.pull(PullHarness.request(0)).last().getSnapshot();
        assertThat(chunk.getLast()).isTrue();
        assertThat(chunk.getEndOffset()).isEqualTo(log.endOffset());
        assertThat(PullHarness.image(chunk.getBytes())).isEqualTo(log.image());
    }

    @Test
    void aLargeImageIsSentInChunksOfBoundedSizeAndNumberOfRecords() throws Exception {
        harness.activate();
        commitTopic(1, SnapshotSession.MAX_CHUNK_RECORDS * 2);
        SnapshotChunk chunk = harness.pull(PullHarness.request(0)).last().getSnapshot();
        assertThat(chunk.getLast()).isFalse();
        assertThat(chunk.getBytes().size()).isLessThan(SnapshotSession.MAX_CHUNK_RECORDS * 100);
        assertThat(harness.pull(small(0)).last().getSnapshot().getBytes().size())
                .isEqualTo(SnapshotSession.MIN_CHUNK_BYTES);
        assertThat(harness.load(small(0))).isEqualTo(log.image());
        assertThat(harness.load(PullHarness.request(0))).isEqualTo(log.image());
    }

    @Test
    void aRecordLargerThanAChunkContinuesInTheNextOne() throws Exception {
        harness.activate();
        harness.commit(log.append(Events.config(
                ConfigResourceType.CLUSTER_DEFAULT, "",
                Map.of("key", "v".repeat(3 * SnapshotSession.MAX_CHUNK_BYTES)))));
        SnapshotChunk chunk = harness.pull(PullHarness.request(0).setMaxBytes(Integer.MAX_VALUE)).last()
                .getSnapshot();
        assertThat(chunk.getBytes().size()).isEqualTo(SnapshotSession.MAX_CHUNK_BYTES);
        assertThat(harness.load(PullHarness.request(0))).isEqualTo(log.image());
    }

    @Test
    void allChunksBelongToTheImageAtTheStart() throws Exception {
        harness.activate();
        commitTopic(1, 500);
        SnapshotChunk first = harness.pull(small(0)).last().getSnapshot();
        long endOffset = log.endOffset();
        commitTopic(2, 500);
        ByteString bytes = first.getBytes();
        SnapshotChunk chunk = first;
        while (!chunk.getLast()) {
            chunk = harness.pull(after(chunk)).last().getSnapshot();
            bytes = bytes.concat(chunk.getBytes());
        }
        assertThat(PullHarness.image(bytes)).isEqualTo(log.imageAt(endOffset));
    }

    @Test
    void aLostChunkIsSentAgainOnAnyConnection() {
        harness.activate();
        commitTopic(1, 500);
        SnapshotChunk first = harness.pull(small(0)).last().getSnapshot();
        SnapshotChunk second = harness.pull(after(first)).last().getSnapshot();
        assertThat(second.getPosition()).isEqualTo(first.getBytes().size());
        assertThat(harness.pull(after(first)).last().getSnapshot()).isSameAs(second);
        SnapshotChunk third = harness.pull(after(second)).last().getSnapshot();
        assertThat(third.getPosition()).isEqualTo(second.getPosition() + second.getBytes().size());
    }

    @Test
    void aSnapshotWithoutASessionStartsAgain() {
        harness.activate();
        commitTopic(1, 500);
        SnapshotChunk first = harness.pull(small(0)).last().getSnapshot();
        SnapshotChunk second = harness.pull(after(first)).last().getSnapshot();
        harness.pull(after(second));
        commitTopic(2, 1);
        SnapshotChunk tooFarBack = harness.pull(after(first)).last().getSnapshot();
        assertThat(tooFarBack.getPosition()).isZero();
        assertThat(tooFarBack.getEndOffset()).isEqualTo(log.endOffset());
        SnapshotChunk another = harness.pull(after(first)).last().getSnapshot();
        assertThat(another.getPosition()).as("of the earlier one, which is gone").isZero();
    }

    @Test
    void aRequestedSnapshotIsSentEvenIfTheEntriesAreCached() {
        harness.activate();
        commitTopic(1, 1);
        assertThat(harness.pull(PullHarness.request(2)).last().getEntriesCount()).isEqualTo(1);
        assertThat(harness.pull(PullHarness.request(2).setFromSnapshot(true)).last().getSnapshot().getLast())
                .isTrue();
    }

    @Test
    void afterALoadedSnapshotCallersBeforeItGetASnapshot() {
        harness.activate();
        AuthoritativeLog another = new AuthoritativeLog();
        another.barrier(1);
        for (int i = 0; i < 10; i++)
            another.append(Events.ofUnknownKind(400, i));
        harness.shard.run(() -> harness.service.onSnapshot(another.image()));
        AuthoritativeLog.Entry next = another.append(Events.ofUnknownKind(400, 10));
        harness.commit(next);
        assertThat(harness.pull(PullHarness.request(5)).last().hasSnapshot()).isTrue();
        assertThat(harness.pull(PullHarness.request(next.offset())).last().getEntriesCount()).isEqualTo(1);
    }

    @Test
    void theNumberOfSessionsIsBoundedAndIdleOnesExpire() {
        harness.activate();
        commitTopic(1, 500);
        for (int node = 0; node < SnapshotSessions.MAX_SESSIONS; node++)
            assertThat(harness.pull(small(0).setNodeId(node)).last().hasSnapshot()).isTrue();
        Caller caller = harness.pull(small(0).setNodeId(100));
        assertThat(caller.last().getStatus()).isEqualTo(CallStatus.OVERLOADED);
        harness.runForMs(SnapshotSessions.EXPIRY_MS);
        assertThat(harness.pull(small(0).setNodeId(100)).last().hasSnapshot()).isTrue();
        SnapshotChunk expired = harness.pull(small(0).setNodeId(0).setSnapshotEndOffset(log.endOffset())
                .setSnapshotPosition(SnapshotSession.MIN_CHUNK_BYTES)).last().getSnapshot();
        assertThat(expired.getPosition()).isZero();
    }

    @Test
    void aPullOfEntriesEndsTheSnapshotSession() {
        harness.activate();
        commitTopic(1, 500);
        for (int node = 0; node < 2 * SnapshotSessions.MAX_SESSIONS; node++) {
            assertThat(harness.pull(small(0).setNodeId(node)).last().hasSnapshot()).isTrue();
            harness.pull(small(log.endOffset()).setNodeId(node));
        }
    }

    @Test
    void aBrokerThatHasRunSinceBeforeARecoveryGetsNoMetadata() {
        harness.activate();
        harness.shard.run(() -> harness.service
                .onSnapshot(ClusterImage.EMPTY.replay(Events.recovered(1_000), 1_000).after()));

        assertThat(harness.pull(PullHarness.request(999)).last().getStatus()).isEqualTo(CallStatus.REFUSED);
        assertThat(harness.pull(PullHarness.request(0)).last().getSnapshot().getEndOffset()).isEqualTo(1_000);
    }

    @Test
    void moreEntriesAreKeptWhileASnapshotIsLoaded() {
        harness.activate();
        commitTopic(1, 500);
        SnapshotChunk first = harness.pull(small(0)).last().getSnapshot();
        long loading = first.getEndOffset();
        for (int bytes = 0; bytes < 2 * MetadataPullService.MAX_TAIL_BYTES; bytes += 1 << 20)
            harness.commit(log.append(PullHarness.ofBytes(1 << 20)));
        assertThat(harness.pull(small(loading).setNodeId(2)).last().getEntriesCount()).isPositive();
        harness.runForMs(SnapshotSessions.EXPIRY_MS);
        commitTopic(2, 1);
        assertThat(harness.pull(small(loading).setNodeId(2)).last().hasSnapshot()).isTrue();
    }
}
