package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.client.ControllerClient;
import io.tidemark.controller.client.KafkaCall;
import io.tidemark.sim.SeededRandomness;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Adds followers to the ISRs of a broker's partitions. These are idle, so a follower is in sync soon after the leader's
 * image shows it as unfenced. Like a shard of the product, it has one request of up to 1,000 partitions in flight. On
 * the broker's shard.
 */
final class IsrExpansions {
    private static final int MAX_PARTITIONS = 1_000;
    /** The time for a follower's first fetch, which differs from leader to leader. */
    private static final int MAX_FETCH_MS = 5;
    private static final int TIMEOUT_MS = 30_000;
    private static final KafkaCall CALL = new KafkaCall(ApiKeys.ALTER_PARTITION,
            ApiKeys.ALTER_PARTITION.latestVersion());

    private final int brokerId;
    private final Shard shard;
    private final ControllerClient client;
    private final PartitionLedger ledger;
    private final IntPredicate isAlive;
    private final SeededRandomness randomness;
    private ClusterImage image = ClusterImage.EMPTY;
    private boolean isBusy;

    IsrExpansions(int brokerId, Shard shard, ControllerClient client, PartitionLedger ledger,
            IntPredicate isAlive, SeededRandomness randomness) {
        this.isAlive = isAlive;
        this.brokerId = brokerId;
        this.shard = shard;
        this.client = client;
        this.ledger = ledger;
        this.randomness = randomness;
    }

    void onImage(ClusterImage newest) {
        image = newest;
        if (isBusy)
            return;
        isBusy = true;
        shard.schedule(1 + randomness.nextInt(MAX_FETCH_MS), this::propose);
    }

    private void propose() {
        Map<Uuid, AlterPartitionRequestData.TopicData> topics = new LinkedHashMap<>();
        ledger.lacking(brokerId, this::canJoin).filter(each -> each.endOffset() <= image.endOffset())
                .distinct().limit(MAX_PARTITIONS)
                .forEach(each -> topics
                        .computeIfAbsent(each.topicId(),
                                id -> new AlterPartitionRequestData.TopicData().setTopicId(id))
                        .partitions().add(proposal(each)));
        isBusy = !topics.isEmpty();
        if (isBusy)
            client.forward(
                    CALL.request(new AlterPartitionRequestData().setBrokerId(brokerId)
                            .setBrokerEpoch(epoch(brokerId))
                            .setTopics(List.copyOf(topics.values()))),
                    TIMEOUT_MS, _ -> shard.schedule(1, this::propose));
    }

    private AlterPartitionRequestData.PartitionData proposal(PartitionLedger.Incomplete partition) {
        PartitionImage state = partition.state();
        return new AlterPartitionRequestData.PartitionData().setPartitionIndex(partition.number())
                .setLeaderEpoch(state.leaderEpoch()).setPartitionEpoch(state.partitionEpoch())
                .setNewIsrWithEpochs(
                        state.replicas().stream().filter(id -> state.isr().contains(id) || canJoin(id))
                                .mapToObj(id -> new AlterPartitionRequestData.BrokerState().setBrokerId(id)
                                        .setBrokerEpoch(epoch(id)))
                                .toList());
    }

    private boolean canJoin(int id) {
        BrokerImage broker = image.brokers().broker(id);
        return broker != null && broker.canLead() && isAlive.test(id);
    }

    private long epoch(int id) {
        return Objects.requireNonNull(image.brokers().broker(id)).epoch();
    }
}
