package io.tidemark.common.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class SourceWaitsTest {
    private final List<Long> waitedMs = new ArrayList<>();
    private final CompletableFuture<String> stuck = new CompletableFuture<>() {
        @Override
        public String get(long timeout, TimeUnit unit) throws TimeoutException {
            waitedMs.add(unit.toMillis(timeout));
            throw new TimeoutException();
        }
    };

    private void awaitStuckShard() {
        assertThatThrownBy(() -> SourceWaits.await(stuck, "shard-0"))
                .isInstanceOf(ValuesUnavailableException.class);
    }

    @Test
    void eachPageWaitsLongOnlyOnce() {
        SourceWaits.ofOnePage(() -> {
            awaitStuckShard();
            awaitStuckShard();
        });
        SourceWaits.ofOnePage(this::awaitStuckShard);

        assertThat(waitedMs).map(Long::intValue).containsExactly(SourceWaits.TIMEOUT_MS,
                SourceWaits.AFTER_TIMEOUT_MS,
                SourceWaits.TIMEOUT_MS);
    }

    @Test
    void aLockedSourceIsLeftOutAndBlocksOneThread() {
        List<Runnable> probes = new ArrayList<>();
        List<MetricPage> filled = new ArrayList<>();
        MetricSource source = new ProbedSource("raft", filled::add, () -> {}, probes::add);
        SourceWaits.ofOnePage(() -> {
            awaitStuckShard();
            for (int i = 0; i < 2; i++)
                assertThatThrownBy(() -> source.addTo(new MetricPage()))
                        .isInstanceOf(ValuesUnavailableException.class);
        });

        assertThat(filled).isEmpty();
        assertThat(probes).hasSize(1);
    }
}
