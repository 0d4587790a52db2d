package io.tidemark.broker.api.cluster;

import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.BrokerRetention;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.Objects;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Refers a client that keeps asking a stale leader for metadata to another broker. librdkafka before 2.10 asks the broker
 * that it used last, even one that the response leaves out, and only a partition's leader makes it use another.
 */
final class LeaderReferrals {
    /** One in so many responses on a connection has referrals, so a tool that asks once sees none. */
    static final int RESPONSES_PER_REFERRAL = 4;

    private static final AttributeKey<Integer> STALE_RESPONSES = AttributeKey
            .valueOf("staleMetadataResponses");

    private LeaderReferrals() {}

    /** Counts a response, and names possible successors in place of its stale leaders if that is due. */
    static void addIfDue(MetadataResponseData response, ClusterView view, MetadataCache images,
            ApiRequest<?> request) {
        boolean dropsThisBroker = request.version() >= BrokerRetention.FIRST_THAT_DROPS_BROKERS
                && !BrokerRetention.isNeededBy(request);
        if (dropsThisBroker || !images.hasStaleLeaders())
            return;
        Attribute<Integer> responses = request.connection().attribute(STALE_RESPONSES);
        int count = Objects.requireNonNullElse(responses.get(), 0) + 1;
        responses.set(count);
        if (count % RESPONSES_PER_REFERRAL != 0)
            return;
        for (MetadataResponseTopic each : response.topics()) {
            TopicImage topic = view.image().topics().topic(each.topicId());
            if (topic == null)
                continue;
            for (MetadataResponsePartition partition : each.partitions()) {
                int index = partition.partitionIndex();
                if (images.isLeaderStale(topic, index))
                    refer(partition, view.possibleSuccessor(topic.partitions().get(index), count));
            }
        }
    }

    private static void refer(MetadataResponsePartition partition, int successor) {
        if (successor != PartitionImage.NO_LEADER)
            partition.setLeaderId(successor).setErrorCode(Errors.NONE.code());
    }
}
