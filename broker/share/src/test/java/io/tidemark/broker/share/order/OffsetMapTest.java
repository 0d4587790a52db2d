package io.tidemark.broker.share.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class OffsetMapTest {
    @Test
    void itAgreesWithATreeWhileItGrowsAndShrinks() {
        Seeds.forEach(20, seed -> {
            SeededRandomness random = new SeededRandomness(seed);
            int range = 1 + random.nextInt(1_000);
            OffsetMap<Long> map = new OffsetMap<>();
            NavigableSet<Long> expected = new TreeSet<>();
            for (int step = 0; step < 8_000; step++) {
                long offset = random.nextInt(range);
                boolean isGrowing = step / 2_000 % 2 == 0;
                if (isGrowing != random.oneIn(10) && expected.add(offset))
                    map.add(offset, offset);
                else if (expected.remove(offset))
                    map.removeAt(offset);
                long probe = random.nextInt(range + 2) - 1L;
                assertThat(map.floor(probe)).isEqualTo(expected.floor(probe));
                assertThat(map.ceiling(probe)).isEqualTo(expected.ceiling(probe));
            }
            assertThat(List.copyOf(map)).isEqualTo(List.copyOf(expected));
        });
    }
}
