package io.tidemark.common.config.key;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadKeysTest {
    @ParameterizedTest
    @CsvSource({"1, 6144, 1", "3, 6144, 1", "32, 16384, 16", "192, 30720, 32", "64, 253, 2"})
    void theShardsFollowTheCoresAsFarAsTheHeapHasRoom(int cores, long heapMib, int shards) {
        assertThat(ThreadKeys.defaultShards(cores, heapMib << 20)).isEqualTo(shards);
    }
}
