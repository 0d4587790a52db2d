package io.tidemark.cli.cluster;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicCollection.TopicNameCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Wraps an admin client, and notes the right that each request needs before it sends the request. */
final class NotingAdmin implements InvocationHandler {
    /** The operation that a method of {@link Admin} needs on the resources in its first argument. */
    static final Map<String, AclOperation> ON_ARGUMENT = Map.ofEntries(
            Map.entry("createTopics", AclOperation.CREATE),
            Map.entry("deleteTopics", AclOperation.DELETE),
            Map.entry("describeTopics", AclOperation.DESCRIBE),
            Map.entry("createPartitions", AclOperation.ALTER),
            Map.entry("deleteRecords", AclOperation.DELETE),
            Map.entry("listOffsets", AclOperation.DESCRIBE),
            Map.entry("describeConfigs", AclOperation.DESCRIBE_CONFIGS),
            Map.entry("incrementalAlterConfigs", AclOperation.ALTER_CONFIGS),
            Map.entry("describeConsumerGroups", AclOperation.DESCRIBE),
            Map.entry("listConsumerGroupOffsets", AclOperation.DESCRIBE),
            Map.entry("alterConsumerGroupOffsets", AclOperation.READ),
            Map.entry("removeMembersFromConsumerGroup", AclOperation.READ),
            Map.entry("deleteConsumerGroups", AclOperation.DELETE),
            Map.entry("deleteConsumerGroupOffsets", AclOperation.DELETE),
            Map.entry("describeClassicGroups", AclOperation.DESCRIBE),
            Map.entry("describeShareGroups", AclOperation.DESCRIBE),
            Map.entry("describeStreamsGroups", AclOperation.DESCRIBE),
            Map.entry("listShareGroupOffsets", AclOperation.DESCRIBE),
            Map.entry("alterShareGroupOffsets", AclOperation.READ),
            Map.entry("deleteShareGroupOffsets", AclOperation.DELETE));

    /** The operation that a method of {@link Admin} needs on the cluster. */
    static final Map<String, AclOperation> ON_CLUSTER = Map.ofEntries(
            Map.entry("listConfigResources", AclOperation.DESCRIBE_CONFIGS),
            Map.entry("describeClientQuotas", AclOperation.DESCRIBE_CONFIGS),
            Map.entry("alterClientQuotas", AclOperation.ALTER_CONFIGS),
            Map.entry("alterUserScramCredentials", AclOperation.ALTER),
            Map.entry("createAcls", AclOperation.ALTER),
            Map.entry("deleteAcls", AclOperation.ALTER),
            Map.entry("electLeaders", AclOperation.ALTER),
            Map.entry("alterPartitionReassignments", AclOperation.ALTER),
            Map.entry("addRaftVoter", AclOperation.ALTER),
            Map.entry("removeRaftVoter", AclOperation.ALTER),
            Map.entry("updateFeatures", AclOperation.ALTER),
            Map.entry("unregisterBroker", AclOperation.ALTER));

    private final Admin admin;
    private final RequestedRight requested;

    private NotingAdmin(Admin admin, RequestedRight requested) {
        this.admin = admin;
        this.requested = requested;
    }

    static Admin wrap(Admin admin, RequestedRight requested) {
        return (Admin) Proxy.newProxyInstance(Admin.class.getClassLoader(), new Class<?>[] {Admin.class},
                new NotingAdmin(admin, requested));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        AclOperation onArgument = ON_ARGUMENT.get(method.getName());
        AclOperation onCluster = ON_CLUSTER.get(method.getName());
        if (onArgument != null)
            requested.note(onArgument, () -> names(arguments[0]).toList());
        else if (onCluster != null)
            requested.note(onCluster, List::of);
        try {
            return method.invoke(admin, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private static Stream<String> names(Object resources) {
        return switch (resources) {
            case String name -> Stream.of(name);
            case NewTopic topic -> Stream.of(topic.name());
            case TopicPartition partition -> Stream.of(partition.topic());
            case ConfigResource resource -> Stream.of(resource.name());
            case TopicNameCollection topics -> topics.topicNames().stream();
            case Collection<?> all -> all.stream().flatMap(NotingAdmin::names);
            case Map<?, ?> byResource -> names(byResource.keySet());
            default -> Stream.empty();
        };
    }
}
