package io.tidemark.testing.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShardActivityTest {
    @Test
    void countsAreAddedUpAndAMissingOneIsNotZero() {
        String text = """
                # TYPE tasks_total counter
                tasks_total{shard="0"} 3
                tasks_total{shard="1"} 4
                voluntary_ctxt_switches:\t5
                nonvoluntary_ctxt_switches:\t6
                """;
        assertThat(ShardActivity.sum("tasks_total", text)).isEqualTo(7);
        assertThat(ShardActivity.sum("voluntary_ctxt_switches", text)).isEqualTo(5);
        assertThat(ShardActivity.sum("missing", text)).isNaN();
    }

    @Test
    void busiestShardIsFoundByTheTimeBetweenTwoReadings() {
        ShardActivity before = new ShardActivity(Map.of(Path.of("1"), 900L, Path.of("2"), 0L), 0, 0);
        ShardActivity after = new ShardActivity(Map.of(Path.of("1"), 910L, Path.of("2"), 30L), 0, 0);
        assertThat(after.since(before).busiestToMean()).isEqualTo(1.5);
    }
}
