package io.tidemark.replication.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.sim.SimulatedScheduler;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IndexCacheTest {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final IndexCache<String> cache = new IndexCache<>(scheduler.shard("shard"), 1);

    private static SegmentIndex withAborted(int transactions) {
        return new SegmentIndex.Builder()
                .build(Collections.nCopies(transactions, new AbortedTransaction(1, 0, 1, 2)));
    }

    @Test
    void largeIndexesDisplaceTheLeastRecentlyUsedOne() {
        cache.add("a", withAborted(60_000));
        cache.add("b", withAborted(60_000));
        assertThat(cache.get("a")).isNotNull();

        cache.add("c", withAborted(60_000));

        assertThat(Stream.of("a", "b", "c").filter(each -> cache.get(each) != null)).containsExactly("a",
                "c");
    }

    @Test
    void anIndexThatNobodyUsesExpires() {
        cache.add("idle", withAborted(1));
        cache.add("used", withAborted(1));

        scheduler.runForMs(3 * ChunkCache.EXPIRY_MS, 100, ChunkCache.EXPIRY_MS / 2, () -> cache.get("used"));

        assertThat(Stream.of("idle", "used").filter(each -> cache.get(each) != null)).containsExactly("used");
    }

    @Test
    void anIndexThatWasDisplacedDoesNotExpireAgain() {
        cache.add("a", withAborted(100_000));
        scheduler.runForMs(ChunkCache.EXPIRY_MS + 1, 100);
        cache.add("b", withAborted(100_000));

        scheduler.runForMs(ChunkCache.EXPIRY_MS, 100);

        assertThat(Stream.of("a", "b").filter(each -> cache.get(each) != null)).containsExactly("b");
    }

    @Test
    void anIndexThatExceedsTheLimitIsKeptForItsReader() {
        cache.add("a", withAborted(200_000));

        assertThat(cache.get("a")).isNotNull();
    }
}
