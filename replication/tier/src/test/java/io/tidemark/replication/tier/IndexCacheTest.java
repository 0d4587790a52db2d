package io.tidemark.replication.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.producer.AbortedTransaction;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IndexCacheTest {
    private final IndexCache<String> cache = new IndexCache<>(1);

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
    void anIndexThatExceedsTheLimitIsKeptForItsReader() {
        cache.add("a", withAborted(200_000));

        assertThat(cache.get("a")).isNotNull();
    }
}
