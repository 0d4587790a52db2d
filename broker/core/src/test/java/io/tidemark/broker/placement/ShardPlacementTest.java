package io.tidemark.broker.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardPlacementTest {

    private static final int BROKERS = 3;

    @ParameterizedTest
    @ValueSource(ints = {5, 24, 100})
    void theShardsGetEqualPartsOfATopicAndOfWhatEachBrokerLeads(int count) {
        IntUnaryOperator leaderOf = number -> Integer.bitCount(number) % BROKERS;
        for (int shards = 1; shards <= 32; shards++) {
            ShardPlacement placement = placed(0, shards, topic("orders", count, leaderOf));

            assertThat(busiest(placement, partitions("orders", count)))
                    .isEqualTo(Math.ceilDiv(count, shards));
            for (int leader : new int[] {0, 1, 2}) {
                List<TopicPartition> led = partitions("orders", count)
                        .filter(each -> leaderOf.applyAsInt(each.partition()) == leader).toList();
                assertThat(busiest(placement, led.stream())).isEqualTo(Math.ceilDiv(led.size(), shards));
            }
        }
    }

    @Test
    void brokersAgreeAsFarAsTheirNumbersOfShardsAllow() {
        TopicImage topic = topic("orders", 100, number -> number % BROKERS);
        ShardPlacement first = placed(0, 8, topic);
        ShardPlacement equal = placed(1, 8, topic);
        ShardPlacement larger = placed(2, 16, topic);

        assertThat(partitions("orders", 100)).allSatisfy(each -> assertThat(first.shardOf(each))
                .isEqualTo(equal.shardOf(each)).isEqualTo(larger.shardOf(each) % 8));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 16, 30, 31, 32})
    void topicsWithOnePartitionDoNotCrowdAShard(int shards) {
        List<String> names = IntStream.range(0, 10 * shards).mapToObj("tenant-%03d"::formatted).toList();
        ShardPlacement placement = placed(0, shards,
                names.stream().map(name -> topic(name, 1, _ -> 0)).toArray(TopicImage[]::new));

        assertThat(busiest(placement, names.stream().map(name -> new TopicPartition(name, 0))))
                .isLessThanOrEqualTo(12);
    }

    @Test
    void aBusyShardGetsOnlyItsPartOfLargeTopics() {
        ShardPlacement placement = new ShardPlacement(0, 4, shard -> shard == 2 ? 0.9 : 0.1);
        for (int i = 0; i < 20; i++) {
            placement.add(topic("small-" + i, 3, _ -> 0));
            assertThat(partitions("small-" + i, 3).map(placement::shardOf)).containsExactlyInAnyOrder(0, 1,
                    3);
        }
        placement.add(topic("large", 8, _ -> 0));
        assertThat(busiest(placement, partitions("large", 8))).isEqualTo(2);
    }

    @Test
    void addedPartitionsFillTheGapsAndMoveNoOther() {
        ShardPlacement placement = placed(0, 8, topic("orders", 9, number -> number % BROKERS));
        List<Integer> before = partitions("orders", 9).map(placement::shardOf).toList();

        placement.add(topic("orders", 24, number -> number % BROKERS));

        assertThat(partitions("orders", 9).map(placement::shardOf)).isEqualTo(before);
        assertThat(busiest(placement, partitions("orders", 24))).isEqualTo(3);
    }

    @Test
    void aNameKeepsItsShardUntilItsLastRemovalIsComplete() {
        double[] utilization = new double[4];
        ShardPlacement placement = new ShardPlacement(0, 4, shard -> utilization[shard]);
        TopicImage topic = topic("orders", 1, _ -> 0);
        TopicPartition partition = new TopicPartition("orders", 0);
        placement.add(topic);
        int shard = placement.shardOf(partition);
        utilization[shard] = 1;

        Runnable first = placement.remove(partition);
        placement.add(topic);
        Runnable second = placement.remove(partition);
        first.run();
        assertThat(placement.size()).isOne();
        assertThat(placement.shardOf(partition)).isEqualTo(shard);

        second.run();
        assertThat(placement.size()).isZero();
        placement.add(topic);
        assertThat(placement.shardOf(partition)).isNotEqualTo(shard);
    }

    @Test
    void partitionsOfOtherBrokersHaveAShardButTakeNoMemory() {
        ShardPlacement placement = placed(BROKERS, 7, topic("orders", 10, _ -> 0));

        assertThat(placement.size()).isZero();
        for (int number : new int[] {Integer.MIN_VALUE, -1, 0, Integer.MAX_VALUE})
            assertThat(placement.shardOf(new TopicPartition("orders", number))).isBetween(0, 6);
    }

    private static ShardPlacement placed(int brokerId, int shards, TopicImage... topics) {
        ShardPlacement placement = new ShardPlacement(brokerId, shards, _ -> 0);
        Arrays.stream(topics).forEach(placement::add);
        return placement;
    }

    private static TopicImage topic(String name, int count, IntUnaryOperator leaderOf) {
        Uuid id = new Uuid(1, 2);
        List<MetadataRecord> records = new ArrayList<>(List.of(Events.topic(id, name)));
        for (int broker = 0; broker < BROKERS; broker++)
            records.addAll(
                    List.of(Events.registered(broker, broker + 1), Events.unfenced(broker, broker + 1)));
        for (int number = 0; number < count; number++) {
            int leader = leaderOf.applyAsInt(number);
            records.add(Events.created(
                    Events.partition(id, number, leader, (leader + 1) % BROKERS, (leader + 2) % BROKERS)));
        }
        return Objects.requireNonNull(ClusterImage.EMPTY.replay(records, 1).after().topics().topic(id));
    }

    private static Stream<TopicPartition> partitions(String topic, int count) {
        return IntStream.range(0, count).mapToObj(number -> new TopicPartition(topic, number));
    }

    private static int busiest(ShardPlacement placement, Stream<TopicPartition> partitions) {
        int[] counts = new int[32];
        partitions.forEach(each -> counts[placement.shardOf(each)]++);
        return Arrays.stream(counts).max().orElseThrow();
    }
}
