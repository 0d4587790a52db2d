package io.tidemark.broker.share.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.share.partition.SourceLog.ReadResult;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A share group reads a log that is not cached. */
class ColdLeaderLogTest {
    private static final int RECORDS = 20;

    private final OneReplica it = new OneReplica(LogConfig.DEFAULT, 1);
    private final LeaderLog log = new LeaderLog(it.partition, 1, it);
    private final long startMs = it.scheduler.clock().wallMs();

    @BeforeEach
    void writeAndEvict() {
        it.lead(1, 1);
        for (int i = 0; i < RECORDS; i++) it.produce(1, Batches.of(startMs + i, new byte[10_000]));
        it.evict();
    }

    @Test
    void theListenerIsCalledUntilTheRecordsAreLoaded() {
        List<ReadResult> results = new ArrayList<>();
        Runnable read = () -> results.add(log.read(5, RECORDS, 1 << 20, true));
        it.run(() -> log.listen(read));
        it.run(read);
        assertThat(results).containsExactly(new ReadResult.Nothing());

        it.runLoads();

        assertThat(results.getLast()).isInstanceOfSatisfying(ReadResult.Found.class,
                found -> assertThat(found.batches()).hasSize(RECORDS - 5));
    }

    @Test
    void aLookupByTimeContinuesAfterEachLoad() {
        List<FoundOffset> found = find(startMs + 7);
        it.runLoads();
        assertThat(found).extracting(FoundOffset::offset).containsExactly(7L);
    }

    @Test
    void aLookupByTimeEndsAlthoughTheDiskHangs() {
        List<FoundOffset> found = find(startMs + 7);
        it.passMs(60_000);
        assertThat(found).extracting(FoundOffset::error).containsExactly(Errors.REQUEST_TIMED_OUT);
    }

    private List<FoundOffset> find(long timestampMs) {
        List<FoundOffset> found = new ArrayList<>();
        it.run(() -> log.find(new OffsetQuery(timestampMs, 1, false, false), found::add));
        return found;
    }
}
