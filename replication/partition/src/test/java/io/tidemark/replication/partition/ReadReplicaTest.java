package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.fetch.ShardFetchSession;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.request.ConsumerLocation;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FoundEpochEnd;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Consumers that read from followers (KIP-392). */
class ReadReplicaTest {
    private static final int ALL = ProduceRequest.ALL;
    private static final int NONE = FetchedPartition.NO_REPLICA;

    private final OneReplica it = new OneReplica();
    private final TestFetchSessions sessions = new TestFetchSessions(it);

    // ---- selection by the leader

    @Test
    void consumerIsRedirectedToAnIsrMemberInItsRackThatHasItsOffset() {
        it.near.add(2);
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        assertThat(preferred("near", 0)).as("2 has not fetched in this epoch").isEqualTo(NONE);
        it.followerFetches(2, 0, 1);
        assertThat(preferred("near", 0)).isEqualTo(2);
        assertThat(preferred("near", 1)).as("2 does not have it").isEqualTo(NONE);
        assertThat(preferred("far", 0)).isEqualTo(NONE);
        assertThat(preferred("", 0)).isEqualTo(NONE);
        it.lead(1, 1, 3);
        assertThat(preferred("near", 0)).as("2 is out of the ISR").isEqualTo(NONE);
    }

    @Test
    void redirectHasOffsetsButNoRecords() {
        it.near.add(2);
        it.lead(1, 1, 2);
        it.produce(ALL);
        it.followerFetches(2, 1, 1);
        FetchedPartition answer = fetch("near", 0);
        assertThat(answer.error()).isEqualTo(Errors.NONE);
        assertThat(answer.bytes()).isZero();
        assertThat(answer.highWatermark()).isEqualTo(1);
        assertThat(answer.logStartOffset()).isZero();
    }

    @Test
    void consumerIsNotRedirectedFromALeaderInItsRack() {
        it.near.addAll(List.of(1, 2));
        it.lead(1, 1, 2);
        it.followerFetches(2, 0, 1);
        assertThat(preferred("near", 0)).isEqualTo(NONE);
    }

    @Test
    void followerWithTheGreatestEndThenTheLatestCatchUpIsPreferred() {
        it.near.addAll(List.of(2, 3));
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        it.followerFetches(2, 1, 1);
        it.followerFetches(3, 0, 1);
        assertThat(preferred("near", 0)).isEqualTo(2);
        it.passMs(10);
        it.followerFetches(3, 1, 1);
        assertThat(preferred("near", 0)).isEqualTo(3);
        it.passMs(10);
        it.followerFetches(2, 1, 1);
        assertThat(preferred("near", 0)).isEqualTo(2);
    }

    @Test
    void followerWhoseLogStartsAboveTheOffsetIsNotSelected() {
        it.near.add(2);
        it.lead(1, 1, 2);
        it.produce(ALL);
        FetchReader later = new FetchReader.Follower(2, 20, 1, FetchReader.Follower.ALL_VERIFIED);
        it.run(() -> it.partition.fetch(new PartitionFetch(later, 1, 1, PartitionFetch.NO_EPOCH, 100), true)
                .release());
        assertThat(preferred("near", 0)).isEqualTo(NONE);
        assertThat(preferred("near", 1)).isEqualTo(2);
    }

    @Test
    void staleLeaderEpochIsRefusedBeforeARedirect() {
        it.near.add(2);
        it.lead(2, 1, 2);
        it.followerFetches(2, 0, 2);
        FetchReader reader = new FetchReader.Consumer(false, false,
                new ConsumerLocation("near", "PLAINTEXT"));
        assertThat(it.call(() -> it.partition.fetch(new PartitionFetch(reader, 0, 1, -1, 100), true)).error())
                .isEqualTo(Errors.FENCED_LEADER_EPOCH);
    }

    @Test
    void followerDoesNotRedirect() {
        it.near.addAll(List.of(2, 3));
        it.follow(2, 1);
        assertThat(preferred("near", 0)).isEqualTo(NONE);
    }

    @Test
    void redirectIsImmediateAndRepeated() {
        it.near.add(2);
        it.lead(1, 1, 2);
        it.followerFetches(2, 0, 1);
        ShardFetchSession session = sessions.open(consumer("near", 0), new FetchParams(1, 1 << 20, 500));
        assertThat(sessions.results).singleElement()
                .satisfies(each -> assertThat(each.preferredReadReplica()).isEqualTo(2));
        sessions.fetch(session, new FetchParams(1, 1 << 20, 500));
        assertThat(sessions.results).hasSize(2);
    }

    @Test
    void waitingConsumerIsRedirectedWhenThereAreRecords() {
        it.near.add(2);
        it.lead(1, 1, 2);
        sessions.open(consumer("near", 0), new FetchParams(1, 1 << 20, 500));
        assertThat(sessions.results).isEmpty();
        it.produce(ALL);
        it.followerFetches(2, 1, 1);
        assertThat(sessions.results).singleElement()
                .satisfies(each -> assertThat(each.preferredReadReplica()).isEqualTo(2));
    }

    // ---- propagation of the high watermark to followers

    @Test
    void followerThatServesConsumersGetsANewHighWatermarkAtOnce() {
        FetchParams eager = new FetchParams(1, 1 << 20, 500, 0);
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        ShardFetchSession session = sessions.open(follower(1), eager);
        sessions.results.clear();
        sessions.fetch(session, eager);
        assertThat(sessions.results).as("nothing is new").isEmpty();
        it.followerFetches(3, 1, 1);
        assertThat(sessions.results).singleElement().satisfies(each -> {
            assertThat(each.highWatermark()).isEqualTo(1);
            assertThat(each.bytes()).isZero();
        });
        sessions.fetch(session, eager);
        it.passMs(499);
        assertThat(sessions.results).as("told once").hasSize(1);
    }

    @Test
    void otherFollowersGetItWithTheNextRecordsOrAfterMaxWait() {
        FetchParams patient = new FetchParams(1, 1 << 20, 500);
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        sessions.open(follower(1), patient);
        it.followerFetches(3, 1, 1);
        it.passMs(499);
        assertThat(sessions.results).isEmpty();
        it.passMs(1);
        assertThat(sessions.results).singleElement()
                .satisfies(each -> assertThat(each.highWatermark()).isEqualTo(1));
    }

    @Test
    void idleFollowerGetsANewHighWatermarkOrLogStartBeforeMaxWait() {
        FetchParams idle = new FetchParams(1, 1 << 20, 3_000, 500);
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        ShardFetchSession session = sessions.open(follower(1), idle);
        it.passMs(500);
        assertThat(sessions.results).as("where they are is news at first").hasSize(1);
        sessions.fetch(session, idle);
        it.passMs(1_000);
        it.followerFetches(3, 1, 1);
        it.passMs(499);
        assertThat(sessions.results).hasSize(1);
        it.passMs(1);
        assertThat(sessions.results).hasSize(2).last()
                .satisfies(each -> assertThat(each.highWatermark()).isEqualTo(1));

        sessions.fetch(session, idle);
        it.passMs(1_000);
        it.run(() -> it.partition.deleteRecords(1, 10_000, (_, _) -> {}));
        it.passMs(500);
        assertThat(sessions.results).hasSize(3).last()
                .satisfies(each -> assertThat(each.logStartOffset()).isEqualTo(1));
        sessions.fetch(session, idle);
        it.passMs(2_999);
        assertThat(sessions.results).hasSize(3);
    }

    // ---- responses of a follower

    @Test
    void consumerWaitingAtAFollowerIsWokenByItsHighWatermark() {
        it.follow(2, 1);
        fetched(0, batch(0), 0);
        sessions.open(consumer("near", 0), new FetchParams(1, 1 << 20, 500));
        assertThat(sessions.results).isEmpty();
        fetched(1, ByteBuffer.allocate(0), 1);
        assertThat(sessions.results).singleElement().satisfies(each -> assertThat(each.bytes()).isPositive());
    }

    @Test
    void followerReturnsNothingAboveItsHighWatermarkAndAnErrorOutsideItsLog() {
        it.follow(2, 1);
        fetched(0, batch(0), 0);
        assertThat(fetch("near", 1)).satisfies(each -> {
            assertThat(each.error()).isEqualTo(Errors.NONE);
            assertThat(each.bytes()).isZero();
        });
        assertThat(fetch("near", 2).error()).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        fetched(1, batch(1), 2);
        it.run(() -> it.partition.fetching().fetched(position(2), new LeaderResponse(Errors.NONE, 2, 1, null,
                ByteBuffer.allocate(0))));
        assertThat(fetch("near", 0).error()).as("below its log start").isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        assertThat(fetch("near", 1).bytes()).isPositive();
    }

    @Test
    void followerReturnsOffsetsOnlyToDebuggingClients() {
        it.follow(2, 1);
        fetched(0, batch(0), 0);
        OffsetQuery consumers = new OffsetQuery(OffsetQuery.LATEST, -1, false, false);
        OffsetQuery debugging = new OffsetQuery(OffsetQuery.LATEST, -1, false, true, false);
        assertThat(it.call(() -> it.partition.findOffset(consumers)).error())
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(it.call(() -> it.partition.findOffset(debugging))).isEqualTo(FoundOffset.of(-1, 1, 1));
        assertThat(it.call(() -> it.partition.findEpochEnd(1, 1)))
                .isEqualTo(new FoundEpochEnd(Errors.NOT_LEADER_OR_FOLLOWER, EpochEndOffset.UNDEFINED));
    }

    // ---- helpers

    private static PartitionFetch consumer(String rack, long offset) {
        return new PartitionFetch(
                new FetchReader.Consumer(false, false, new ConsumerLocation(rack, "PLAINTEXT")),
                offset, PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, 1 << 20);
    }

    private static PartitionFetch follower(long offset) {
        return new PartitionFetch(new FetchReader.Follower(2, 20, 0, FetchReader.Follower.ALL_VERIFIED),
                offset, 1, -1, 1 << 20);
    }

    private FetchedPartition fetch(String rack, long offset) {
        FetchedPartition found = it.call(() -> it.partition.fetch(consumer(rack, offset), true));
        found.release();
        return found;
    }

    private int preferred(String rack, long offset) {
        return fetch(rack, offset).preferredReadReplica();
    }

    private FetchPosition position(long offset) {
        return new FetchPosition(2, 1, offset, offset == 0 ? -1 : 1, 0, FetchReader.Follower.ALL_VERIFIED);
    }

    /** Handles the leader's response to a fetch from this offset. */
    private void fetched(long offset, ByteBuffer records, long highWatermark) {
        it.run(() -> it.partition.fetching().fetched(position(offset),
                new LeaderResponse(Errors.NONE, highWatermark, 0, null, records)));
    }

    private static ByteBuffer batch(long offset) {
        return Batches.placed(offset, 1, 1, new byte[10]);
    }
}
