package io.tidemark.replication.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ShardTrafficTest {
    private static final Uuid OLD = new Uuid(1, 1);
    private static final Uuid NEW = new Uuid(1, 2);

    private final ShardTraffic traffic = new ShardTraffic();

    @Test
    void recordsThatWereWithheldCountOnce() {
        TopicTraffic orders = traffic.of(new TopicIdPartition(OLD, 0, "orders"));
        orders.sentToConsumer(100);
        orders.withheldFromConsumer(100);
        orders.sentToConsumer(60);
        assertThat(orders.get(TrafficKind.BYTES_OUT)).isEqualTo(100);
        orders.sentToConsumer(60);
        assertThat(orders.get(TrafficKind.BYTES_OUT)).isEqualTo(120);
    }

    @Test
    void countsOfATopicOutliveItsPartitions() {
        traffic.of(new TopicIdPartition(OLD, 0, "orders")).appended(7, 1);
        traffic.of(new TopicIdPartition(OLD, 3, "orders")).appended(1, 1);

        assertThat(traffic.of(new TopicIdPartition(OLD, 0, "orders")).get(TrafficKind.RECORDS_IN))
                .isEqualTo(8);
    }

    @Test
    void aTopicThatIsCreatedAgainBeginsAtZeroAndTheSumOfAllDoesNotFall() {
        traffic.of(new TopicIdPartition(OLD, 0, "orders")).appended(1, 100);
        traffic.forget(OLD);
        traffic.forget(OLD);
        traffic.of(new TopicIdPartition(NEW, 0, "orders")).appended(1, 5);

        assertThat(traffic.topics()).singleElement()
                .returns(5L, each -> each.get(TrafficKind.BYTES_IN));
        assertThat(traffic.deleted().get(TrafficKind.BYTES_IN)).isEqualTo(100);

        traffic.forget(NEW::equals);
        assertThat(traffic.topics()).isEmpty();
        assertThat(traffic.deleted().get(TrafficKind.BYTES_IN)).isEqualTo(105);
    }

    @Test
    void onlyWhatTheBrokerCouldNotDoIsAFailure() {
        TopicTraffic orders = traffic.of(new TopicIdPartition(OLD, 0, "orders"));
        for (Errors each : new Errors[] {Errors.NONE, Errors.NOT_LEADER_OR_FOLLOWER, Errors.INVALID_RECORD,
            Errors.NOT_ENOUGH_REPLICAS, Errors.KAFKA_STORAGE_ERROR}) orders.produced(each);
        orders.fetched(Errors.OFFSET_OUT_OF_RANGE);

        assertThat(orders.get(TrafficKind.PRODUCE_REQUESTS)).isEqualTo(5);
        assertThat(orders.get(TrafficKind.FAILED_PRODUCE_REQUESTS)).isEqualTo(2);
        assertThat(orders.get(TrafficKind.FETCH_REQUESTS)).isEqualTo(1);
        assertThat(orders.get(TrafficKind.FAILED_FETCH_REQUESTS)).isZero();
    }
}
