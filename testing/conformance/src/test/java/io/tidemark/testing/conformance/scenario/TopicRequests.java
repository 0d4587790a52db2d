package io.tidemark.testing.conformance.scenario;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.jspecify.annotations.Nullable;

/** Builds the requests for topics and configs that many scenarios send. */
public final class TopicRequests {
    // Resource types of configs.
    public static final byte TOPIC = 2;
    public static final byte BROKER = 4;

    // Operations of IncrementalAlterConfigs.
    public static final int SET = 0;
    public static final int DELETE = 1;
    public static final int APPEND = 2;
    public static final int SUBTRACT = 3;

    private static final int TIMEOUT_MS = 10_000;

    private TopicRequests() {}

    public static List<Integer> ints(int... values) {
        return Arrays.stream(values).boxed().toList();
    }

    public static MetadataRequestData metadata(String... topics) {
        return new MetadataRequestData().setAllowAutoTopicCreation(false)
                .setTopics(
                        Stream.of(topics).map(topic -> new MetadataRequestTopic().setName(topic)).toList());
    }

    /** Configs are pairs of name and value. */
    public static CreatableTopic newTopic(String name, int partitions, int replicationFactor,
            @Nullable String... configs) {
        CreatableTopic topic = new CreatableTopic().setName(name).setNumPartitions(partitions)
                .setReplicationFactor((short) replicationFactor);
        for (int i = 0; i < configs.length; i += 2)
            topic.configs().mustAdd(new CreatableTopicConfig().setName(configs[i]).setValue(configs[i + 1]));
        return topic;
    }

    /** Adds the replicas of each partition to a topic. */
    public static CreatableTopic assigned(CreatableTopic topic, int[]... replicas) {
        for (int i = 0; i < replicas.length; i++)
            topic.assignments().mustAdd(
                    new CreatableReplicaAssignment().setPartitionIndex(i).setBrokerIds(ints(replicas[i])));
        return topic;
    }

    public static CreateTopicsRequestData createTopics(CreatableTopic... topics) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        for (CreatableTopic topic : topics)
            request.topics().mustAdd(topic);
        return request;
    }

    public static DeleteTopicsRequestData delete(int version, String topic) {
        DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        return version < 6 ? request.setTopicNames(List.of(topic))
                : request.setTopics(List.of(new DeleteTopicState().setName(topic)));
    }

    /** Asks for the keys, or for all if there are none. */
    public static DescribeConfigsRequestData describeConfigs(int type, String name, String... keys) {
        return new DescribeConfigsRequestData().setResources(List.of(new DescribeConfigsResource()
                .setResourceType((byte) type).setResourceName(name)
                .setConfigurationKeys(keys.length == 0 ? null : List.of(keys))));
    }

    /** Changes one resource; changes are triples of operation, name and value. */
    public static IncrementalAlterConfigsRequestData alter(int type, String name,
            @Nullable Object... changes) {
        var resource = new AlterConfigsResource().setResourceType((byte) type)
                .setResourceName(name);
        for (int i = 0; i < changes.length; i += 3) {
            resource.configs().mustAdd(new AlterableConfig()
                    .setConfigOperation(((Integer) Objects.requireNonNull(changes[i])).byteValue())
                    .setName((String) changes[i + 1]).setValue((String) changes[i + 2]));
        }
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().mustAdd(resource);
        return request;
    }
}
