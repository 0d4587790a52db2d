package io.tidemark.broker.group.consumer;

import com.google.protobuf.ByteString;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.wire.BodyCodec;
import io.tidemark.common.wire.WireLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.protocol.MessageUtil;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions and assignments that consumers with the classic protocol exchange through the broker. There, topics
 * have names; those that do not exist are left out.
 */
public final class EmbeddedProtocol {
    /** The protocol type of consumers. */
    static final String TYPE = "consumer";

    /** All clients read this version of an assignment; later ones have the same fields. */
    private static final short ASSIGNMENT_VERSION = 0;
    /** The decoder of requests has seen these messages only as bytes, so it has not applied its limits to them. */
    private static final BodyCodec CODEC = new BodyCodec(WireLimits.REQUESTS);

    /**
     * A subscription.
     *
     * @param owned the partitions that the member keeps while it joins again
     */
    record Subscribed(List<String> topics, PartitionSet owned, @Nullable String rackId) {}

    /**
     * An assignment.
     *
     * @param hasUserData whether the assignor has added data of its own, which the coordinator cannot compute
     */
    record Assigned(PartitionSet partitions, boolean hasUserData) {}

    private EmbeddedProtocol() {}

    /** Reads a subscription; null if it is not one of a consumer. */
    static @Nullable Subscribed subscription(ByteString metadata, TopicsImage topics) {
        ByteBuffer bytes = metadata.asReadOnlyByteBuffer();
        try {
            short version = (short) Math.min(bytes.getShort(),
                    ConsumerProtocolSubscription.HIGHEST_SUPPORTED_VERSION);
            if (version < 0)
                return null;
            ConsumerProtocolSubscription read = CODEC.read(new ConsumerProtocolSubscription(),
                    ConsumerProtocolSubscription.SCHEMAS[version], version, bytes);
            Map<Uuid, List<Integer>> owned = new HashMap<>();
            read.ownedPartitions().forEach(each -> add(owned, each.topic(), each.partitions(), topics));
            return new Subscribed(read.topics().stream().sorted().distinct().toList(),
                    PartitionSet.of(owned), read.rackId());
        } catch (RuntimeException damaged) {
            return null;
        }
    }

    /** Returns the partitions of each member of a classic group; none unless the members are consumers. */
    public static Stream<PartitionSet> partitions(StoredGroup group, TopicsImage topics) {
        return group.protocolType().equals(TYPE)
                ? group.members().stream().map(each -> partitions(each.assignment(), topics))
                        .filter(Objects::nonNull).map(Assigned::partitions)
                : Stream.empty();
    }

    /** Reads an assignment; null if it is not one of a consumer. */
    static @Nullable Assigned partitions(ByteString assignment, TopicsImage topics) {
        if (assignment.isEmpty())
            return new Assigned(PartitionSet.EMPTY, false);
        ByteBuffer bytes = assignment.asReadOnlyByteBuffer();
        try {
            if (bytes.getShort() < 0)
                return null;
            Map<Uuid, List<Integer>> assigned = new HashMap<>();
            ConsumerProtocolAssignment read = CODEC.read(new ConsumerProtocolAssignment(),
                    ConsumerProtocolAssignment.SCHEMAS[ASSIGNMENT_VERSION], ASSIGNMENT_VERSION, bytes);
            read.assignedPartitions()
                    .forEach(each -> add(assigned, each.topic(), each.partitions(), topics));
            return new Assigned(PartitionSet.of(assigned),
                    read.userData() != null && read.userData().hasRemaining());
        } catch (RuntimeException damaged) {
            return null;
        }
    }

    private static void add(Map<Uuid, List<Integer>> all, String name, List<Integer> numbers,
            TopicsImage topics) {
        TopicImage topic = topics.topic(name);
        if (topic != null)
            all.computeIfAbsent(topic.id(), _ -> new ArrayList<>()).addAll(numbers);
    }

    /** Writes an assignment. */
    static ByteString assignment(PartitionSet partitions, TopicsImage topics) {
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment();
        for (Uuid topicId : partitions.topicIds()) {
            TopicImage topic = topics.topic(topicId);
            if (topic != null)
                assignment.assignedPartitions().add(new ConsumerProtocolAssignment.TopicPartition()
                        .setTopic(topic.name()).setPartitions(partitions.numbers(topicId)));
        }
        return ByteString.copyFrom(MessageUtil.toVersionPrefixedBytes(ASSIGNMENT_VERSION, assignment));
    }
}
