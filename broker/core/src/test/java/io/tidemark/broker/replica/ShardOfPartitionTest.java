package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShardOfPartitionTest {
    private static final int TOPICS = 50;
    private static final int PER_SHARD = 10;

    @Test
    void theShardsHaveEquallyManyPartitionsOfATopic() {
        for (int shards = 1; shards <= 64; shards++) {
            for (int partitions : new int[] {shards / 2 + 1, shards, 3 * shards, 100})
                assertThat(busiest(shards,
                        IntStream.range(0, partitions).mapToObj(each -> new TopicPartition("orders", each))))
                        .as("%d partitions on %d shards", partitions, shards)
                        .isEqualTo(Math.ceilDiv(partitions, shards));
        }
    }

    /** Kafka's placement, and assignments copied from it, give the leadership to the brokers in turns. */
    @ParameterizedTest
    @CsvSource({"3, 2", "3, 3", "3, 4", "3, 6", "3, 12", "2, 16", "4, 4", "6, 12", "3, 31"})
    void thePartitionsThatOneBrokerLeadsDoNotCrowdAShard(int brokers, int shards) {
        for (int topic = 0; topic < TOPICS; topic++) {
            String name = "topic-" + topic;
            assertThat(busiest(shards, IntStream.range(0, PER_SHARD * shards)
                    .mapToObj(each -> new TopicPartition(name, each * brokers))))
                    .as(name).isLessThan(2 * PER_SHARD);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 16, 30, 31, 32})
    void numberedTopicsWithOnePartitionDoNotCrowdAShard(int shards) {
        assertThat(busiest(shards, IntStream.range(0, PER_SHARD * shards)
                .mapToObj(each -> new TopicPartition("tenant-%03d".formatted(each), 0))))
                .isLessThan(2 * PER_SHARD);
    }

    @Test
    void anyPartitionThatARequestNamesHasAShard() {
        for (int number : new int[] {Integer.MIN_VALUE, -1, Integer.MAX_VALUE})
            assertThat(ReplicaHost.shardOf(new TopicPartition("orders", number), 7)).isBetween(0, 6);
    }

    private static int busiest(int shards, Stream<TopicPartition> partitions) {
        int[] counts = new int[shards];
        partitions.forEach(each -> counts[ReplicaHost.shardOf(each, shards)]++);
        return Arrays.stream(counts).max().orElseThrow();
    }
}
