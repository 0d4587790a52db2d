package io.tidemark.broker.share.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.LevelCost;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Expects Kafka's names, as Strimzi's rules for the JMX exporter change them. */
class DeadLetterCountsTest {
    private final ShardGroup shards = ShardGroup.start(1, new FailingFaultHandler());
    private final EventLoopShard shard = shards.shard(0);
    private final Set<String> withTopic = new TreeSet<>(Set.of("a", "b"));
    private final DeadLetterCounts counts = new DeadLetterCounts(shard, withTopic::contains);

    @AfterEach
    void stop() throws InterruptedException {
        shards.close(1_000);
    }

    private String page() throws Exception {
        MetricPage page = new MetricPage();
        counts.addTo(page);
        return page.toString();
    }

    @Test
    void lettersAndAttemptsAreCountedByGroup() throws Exception {
        shard.execute(() -> {
            counts.written("a", 3);
            counts.written("a", 2);
            counts.failed("a");
            counts.failed("b");
        });
        assertThat(page()).contains(
                "kafka_server_sharegroupmetrics_deadletterqueuerecordcount_count{group=\"a\"} 5\n",
                "kafka_server_sharegroupmetrics_deadletterqueuetotalproducerequests_total{group=\"a\"} 3\n",
                "kafka_server_sharegroupmetrics_deadletterqueuefailedproducerequests_total{group=\"a\"} 1\n",
                "kafka_server_sharegroupmetrics_deadletterqueuefailedproducerequests_total{group=\"b\"} 1\n");
    }

    @Test
    void aGroupWithoutADeadLetterTopicLeavesThePage() throws Exception {
        shard.execute(() -> counts.failed("b"));
        assertThat(page()).contains("\"b\"");
        withTopic.remove("b");
        assertThat(page()).isEmpty();
    }

    @LevelCost.Check
    void theCostOfANewGroupStaysLevel() {
        LevelCost.require(DeadLetterCounts.MAX_GROUPS, i -> counts.written("g" + i, 1));
    }
}
