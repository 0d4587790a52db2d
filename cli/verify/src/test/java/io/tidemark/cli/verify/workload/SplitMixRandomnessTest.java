package io.tidemark.cli.verify.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SplitMixRandomnessTest {
    @Test
    void aSeedRepeatsTheNumbersOfAClientAndOfNoOther() {
        Set<Long> firsts = new HashSet<>();
        for (int seed = 0; seed < 10; seed++) {
            for (int client = 0; client < 100; client++) {
                long first = new SplitMixRandomness(seed, client).nextLong();
                assertThat(new SplitMixRandomness(seed, client).nextLong()).isEqualTo(first);
                firsts.add(first);
            }
        }
        assertThat(firsts).hasSize(1_000);
    }

    @Test
    void allNumbersBelowTheBoundOccur() {
        SplitMixRandomness random = new SplitMixRandomness(1, 1);
        BitSet seen = new BitSet();
        for (int i = 0; i < 1_000; i++)
            seen.set(random.nextInt(10));
        assertThat(seen.cardinality()).isEqualTo(10);
        assertThat(seen.length()).isEqualTo(10);
    }
}
