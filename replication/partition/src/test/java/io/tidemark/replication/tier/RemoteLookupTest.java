package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.TieredReplica.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.fetch.OffsetLookup;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A lookup by time waits for the records that only the store has (KIP-1075). */
class RemoteLookupTest {
    private static final int TIMEOUT_MS = 30_000;
    private static final int RECORDS = 400;
    private static final int NEWEST = 350;

    private final TieredReplica replica = new TieredReplica(CONFIG);
    private final OneReplica it = replica.it;
    private final long firstMs = replica.nowMs();
    private final List<FoundOffset> results = new ArrayList<>();

    @BeforeEach
    void fillStore() {
        replica.lead(1);
        for (int i = 0; i < RECORDS; i++)
            it.produce(1, Batches.of(firstMs + (i == NEWEST ? RECORDS : i), new byte[100]));
        replica.settle();
    }

    private void lookUp(long timestampMs) {
        it.run(() -> new OffsetLookup(it.context().shard(), it.partition,
                new OffsetQuery(timestampMs, PartitionFetch.NO_EPOCH, false, false), TIMEOUT_MS, results::add)
                .start());
    }

    private void assertOnlyResult(Errors error, long offset) {
        assertThat(results).singleElement().extracting(FoundOffset::error, FoundOffset::offset)
                .containsExactly(error, offset);
    }

    @Test
    void itEndsOnceAsSoonAsItsDownloadsHave() {
        lookUp(firstMs + 42);
        it.passMs(100);
        assertOnlyResult(Errors.NONE, 42);
        replica.write(1);
        it.passMs(2 * TIMEOUT_MS);
        assertThat(results).hasSize(1);
    }

    @Test
    void theGreatestTimestampIsAwaitedToo() {
        lookUp(OffsetQuery.MAX_TIMESTAMP);
        it.passMs(100);
        assertOnlyResult(Errors.NONE, NEWEST);
    }

    /** As in a request for many partitions, each of which has a reader of its own. */
    @Test
    void lookupsBeyondTheLimitOfDownloadsContinueAsDownloadsEnd() throws IOException {
        RemoteLog log = replica.remote();
        for (int offset = 0; offset < NEWEST; offset += 5)
            it.run(new Reader(log, firstMs + offset)::find);
        it.passMs(900);
        assertThat(results).hasSize(NEWEST / 5)
                .allMatch(each -> each.offset() == each.timestampMs() - firstMs);
    }

    private final class Reader implements Runnable {
        private final RemoteLog log;
        private final long timestampMs;

        Reader(RemoteLog log, long timestampMs) {
            this.log = log;
            this.timestampMs = timestampMs;
        }

        @Override
        public void run() {
            it.context().shard().execute(this::find);
        }

        void find() {
            FoundOffset found = Objects.requireNonNull(it.context().tier()).reads().find(TieredReplica.FOLDER,
                    log,
                    log.endOffset(), timestampMs, this);
            if (found != null && !found.isPending() && !results.contains(found))
                results.add(found);
        }
    }

    @Test
    void itWaitsUntilANewLeaderHasReadTheStore() {
        replica.faulty.takeDown();
        it.lead(2, 1);
        lookUp(firstMs + 42);
        it.passMs(2_000);
        assertThat(results).isEmpty();
        replica.faulty.heal();
        it.passMs(TIMEOUT_MS);
        assertOnlyResult(Errors.NONE, 42);
    }

    @Test
    void itTimesOutWhileTheStoreIsAway() {
        replica.faulty.takeDown();
        lookUp(firstMs + 42);
        it.passMs(TIMEOUT_MS - 100);
        assertThat(results).isEmpty();
        it.passMs(200);
        replica.faulty.heal();
        replica.settle();
        assertOnlyResult(Errors.REQUEST_TIMED_OUT, -1);
    }

    @Test
    void itEndsWhenAnotherBrokerLeads() {
        replica.faulty.takeDown();
        lookUp(firstMs + 42);
        it.follow(2, 2);
        it.passMs(100);
        assertOnlyResult(Errors.NOT_LEADER_OR_FOLLOWER, -1);
    }

    @Test
    void itFailsAtAMissingSegmentInsteadOfSkippingIt() throws IOException {
        replica.store.delete(
                List.of(TieredReplica.FOLDER + replica.remote().segments().getFirst().name()
                        + ObjectNames.LOG));
        lookUp(firstMs + 1);
        it.passMs(2_000);
        assertOnlyResult(Errors.CORRUPT_MESSAGE, -1);
    }
}
