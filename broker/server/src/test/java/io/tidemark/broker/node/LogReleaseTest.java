package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class LogReleaseTest {
    private final LogRelease release = new LogRelease(2);

    @Test
    void waitsForTheDisksOnceAllShardsAreStopping() throws Exception {
        release.onShardStopping();
        release.onShardStopping();
        CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS).execute(release::onReleased);

        assertThat(release.awaitDisks(Long.MAX_VALUE)).isTrue();
    }

    @Test
    void logsThatAreStillInUseAtTheTimeoutAreNotReleased() throws Exception {
        release.onShardStopping();
        release.onShardStopping();

        assertThat(release.awaitDisks(1)).isFalse();
    }

    @Test
    void doesNotWaitForAStuckShard() throws Exception {
        release.onShardStopping();

        assertThat(release.awaitDisks(Long.MAX_VALUE)).isFalse();
    }
}
