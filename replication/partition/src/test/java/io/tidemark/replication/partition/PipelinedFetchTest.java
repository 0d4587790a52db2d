package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.fetch.ShardFetchSession;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.fetch.ShardFetchSession.PartitionResult;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader has three batches of one record, and a response has room for one and a half. */
class PipelinedFetchTest {
    private static final int PLAIN = 0;
    private static final int PIPELINED = 2;

    private final OneReplica it = new OneReplica();
    private final ShardFetchSession session = new ShardFetchSession(it.shard, it.scheduler.clock(),
            new TestFetchSessions(it));
    private int batchBytes;

    @BeforeEach
    void lead() {
        it.lead(1, 1, 2);
        it.produce(ProduceRequest.ALL);
        batchBytes = (int) it.log.sizeInBytes();
        it.produce(ProduceRequest.ALL);
        it.produce(ProduceRequest.ALL);
        report(0, 1);
    }

    @Test
    void piecesAreWholeBatchesThatFollowEachOtherWithoutAReport() {
        assertPieceAt(0);
        assertPieceAt(1);
        assertPieceAt(2);
        assertThat(fetch(PIPELINED)).isEmpty();
    }

    @Test
    void onlyTheReportedOffsetAdvancesTheHighWatermark() {
        assertPieceAt(0);
        assertPieceAt(1);
        assertThat(it.log.highWatermark()).isZero();
        report(1, 1);
        assertPieceAt(2);
        assertThat(it.log.highWatermark()).isOne();
    }

    @Test
    void plainFetchWaitsForAReportAndReadsFromThere() {
        assertPieceAt(0);
        assertPieceAt(1);
        assertThat(fetch(PLAIN)).isEmpty();
        report(1, 1);
        assertThat(fetch(PLAIN)).extracting(PartitionResult::offset).containsExactly(1L);
    }

    @Test
    void plainFetchGetsWholeBatchesToo() {
        assertThat(fetch(PLAIN)).extracting(each -> each.data().bytes()).containsExactly(batchBytes);
    }

    @Test
    void newLeaderEpochBeginsAtTheReportedOffset() {
        assertPieceAt(0);
        it.lead(2, 1, 2);
        report(0, 2);
        assertPieceAt(0);
    }

    @Test
    void followerThatHasMissedTheLastPiecesGetsTheSendOffset() {
        for (int offset = 0; offset < 3; offset++)
            assertPieceAt(offset);
        report(0, 1);
        assertThat(fetch(PIPELINED)).extracting(PartitionResult::offset).containsExactly(3L);
    }

    private void assertPieceAt(long offset) {
        assertThat(fetch(PIPELINED)).singleElement().satisfies(each -> {
            assertThat(each.offset()).isEqualTo(offset);
            assertThat(each.data().bytes()).isEqualTo(batchBytes);
        });
    }

    private void report(long offset, int leaderEpoch) {
        it.run(() -> session.put(it.partition.id(),
                new PartitionFetch(new FetchReader.Follower(2, 20, 0, FetchReader.Follower.ALL_VERIFIED),
                        offset, leaderEpoch, PartitionFetch.NO_EPOCH, batchBytes * 3 / 2)));
    }

    private List<PartitionResult> fetch(int inFlight) {
        List<PartitionResult> results = new ArrayList<>();
        it.run(() -> session.fetch(new FetchParams(1, 1 << 20, 0, 0, true, inFlight), results::addAll));
        results.forEach(each -> each.data().release());
        return results;
    }
}
