package io.tidemark.common.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void thePauseDoublesUpToItsMaximum() {
        assertThat(LongStream.range(0, 5).map(each -> Backoff.doubledMs(10, 50, each)))
                .containsExactly(10L, 20L, 40L, 50L, 50L);
    }

    @Test
    void noNumberOfDoublingsOverflows() {
        assertThat(Backoff.doubledMs(10, 50, -1)).isEqualTo(10);
        assertThat(Backoff.doubledMs(1, Integer.MAX_VALUE, 64)).isEqualTo(Integer.MAX_VALUE);
        assertThat(Backoff.doubledMs(Integer.MAX_VALUE, 50, Long.MAX_VALUE)).isEqualTo(50);
    }
}
