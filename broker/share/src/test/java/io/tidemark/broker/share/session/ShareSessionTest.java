package io.tidemark.broker.share.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests on a simulated clock when a session ends after its connection has closed. */
class ShareSessionTest {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("shard");
    private final long startMs = scheduler.clock().wallMs();
    private final List<Long> endedAfterMs = new ArrayList<>();
    private final ShareSession session = new ShareSession(1,
            new ShareSessionKey(KafkaPrincipal.ANONYMOUS, "group", "one"), shard, MemoryBudget.unlimited(),
            _ -> endedAfterMs.add(scheduler.clock().wallMs() - startMs));

    @ParameterizedTest
    @CsvSource({"-1, 0", "0, 0", "500, 500", "2147483647, 5000"})
    void itIsEvictedAfterTheWaitOfItsFetchUpToALimit(int waitMs, long expectedMs) {
        shard.execute(() -> session.evictAfter(waitMs));
        scheduler.runForMs(60_000, 100);

        assertThat(endedAfterMs).containsExactly(expectedMs);
        assertThat(session.isEvicted()).isTrue();
    }

    @Test
    void itsClientCanEndItEarlier() {
        shard.execute(() -> session.evictAfter(500));
        shard.schedule(20, session::end);
        scheduler.runForMs(60_000, 100);

        assertThat(endedAfterMs).containsExactly(20L);
        assertThat(session.isEvicted()).isFalse();
    }
}
