package io.tidemark.common.admin.cluster;

import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.ApiOperations;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicCollection.TopicNameCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.DelegationTokenAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * The right that a command's last request needs. Responses to many requests have an error code for a missing right, but
 * no text that names it. Safe on any thread; a command waits for one request after the other.
 */
final class RequestedRight {
    /** A message from a server that names the missing right. */
    private static final String NAMED_BY_SERVER = " may not ";

    /** The most topics or groups that a sentence names. */
    private static final int MAX_NAMES = 3;

    private volatile @Nullable AclOperation operation;

    /** What the command's producer or consumer does; their errors have the names of topics and groups. */
    private volatile @Nullable AclOperation ofClient;
    private volatile Supplier<? extends Collection<String>> names = List::of;
    private volatile Set<String> transactionalIds = Set.of();

    /**
     * Notes the right that the next request needs.
     *
     * @param resources returns the names of its topics or groups; called only for an error, since there can be many
     */
    void note(AclOperation needed, Supplier<? extends Collection<String>> resources) {
        operation = needed;
        names = resources;
    }

    /** Returns an admin client that notes the right that each request needs, and each change, before it sends them. */
    Admin noting(Admin admin, SentChanges changes) {
        return (Admin) Proxy.newProxyInstance(Admin.class.getClassLoader(), new Class<?>[] {Admin.class},
                (_, method, arguments) -> {
                    changes.note(method.getName(), arguments);
                    ApiKeys request = request(method.getName());
                    if (request != null)
                        note(ApiOperations.of(request), () -> resources(arguments[0]).toList());
                    try {
                        return method.invoke(admin, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                });
    }

    /** Returns the request that a method of {@link Admin} sends; null for those that only describe the cluster. */
    private static @Nullable ApiKeys request(String method) {
        return switch (method) {
            case "createTopics" -> ApiKeys.CREATE_TOPICS;
            case "deleteTopics" -> ApiKeys.DELETE_TOPICS;
            case "describeTopics" -> ApiKeys.DESCRIBE_TOPIC_PARTITIONS;
            case "createPartitions" -> ApiKeys.CREATE_PARTITIONS;
            case "deleteRecords" -> ApiKeys.DELETE_RECORDS;
            case "listOffsets" -> ApiKeys.LIST_OFFSETS;
            case "describeConfigs" -> ApiKeys.DESCRIBE_CONFIGS;
            case "incrementalAlterConfigs" -> ApiKeys.INCREMENTAL_ALTER_CONFIGS;
            case "listConfigResources" -> ApiKeys.LIST_CONFIG_RESOURCES;
            case "describeClientQuotas" -> ApiKeys.DESCRIBE_CLIENT_QUOTAS;
            case "alterClientQuotas" -> ApiKeys.ALTER_CLIENT_QUOTAS;
            case "alterUserScramCredentials" -> ApiKeys.ALTER_USER_SCRAM_CREDENTIALS;
            case "createAcls" -> ApiKeys.CREATE_ACLS;
            case "deleteAcls" -> ApiKeys.DELETE_ACLS;
            case "electLeaders" -> ApiKeys.ELECT_LEADERS;
            case "alterPartitionReassignments" -> ApiKeys.ALTER_PARTITION_REASSIGNMENTS;
            case "addRaftVoter" -> ApiKeys.ADD_RAFT_VOTER;
            case "removeRaftVoter" -> ApiKeys.REMOVE_RAFT_VOTER;
            case "updateFeatures" -> ApiKeys.UPDATE_FEATURES;
            case "unregisterBroker" -> ApiKeys.UNREGISTER_BROKER;
            case "unregisterController" -> ApiKeys.UNREGISTER_CONTROLLER;
            case "describeConsumerGroups" -> ApiKeys.CONSUMER_GROUP_DESCRIBE;
            case "listConsumerGroupOffsets" -> ApiKeys.OFFSET_FETCH;
            case "alterConsumerGroupOffsets" -> ApiKeys.OFFSET_COMMIT;
            case "removeMembersFromConsumerGroup" -> ApiKeys.LEAVE_GROUP;
            case "deleteConsumerGroups" -> ApiKeys.DELETE_GROUPS;
            case "deleteConsumerGroupOffsets" -> ApiKeys.OFFSET_DELETE;
            case "describeClassicGroups" -> ApiKeys.DESCRIBE_GROUPS;
            case "describeShareGroups" -> ApiKeys.SHARE_GROUP_DESCRIBE;
            case "describeStreamsGroups" -> ApiKeys.STREAMS_GROUP_DESCRIBE;
            case "listShareGroupOffsets" -> ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS;
            case "alterShareGroupOffsets" -> ApiKeys.ALTER_SHARE_GROUP_OFFSETS;
            case "deleteShareGroupOffsets" -> ApiKeys.DELETE_SHARE_GROUP_OFFSETS;
            default -> null;
        };
    }

    /** Returns the names of the topics, groups or brokers in the first argument of such a method. */
    private static Stream<String> resources(@Nullable Object argument) {
        return switch (argument) {
            case String name -> Stream.of(name);
            case NewTopic topic -> Stream.of(topic.name());
            case TopicPartition partition -> Stream.of(partition.topic());
            case ConfigResource resource -> Stream.of(resource.name());
            case TopicNameCollection topics -> topics.topicNames().stream();
            case Map<?, ?> byResource -> resources(byResource.keySet());
            case Collection<?> several -> several.stream().flatMap(RequestedRight::resources);
            case null, default -> Stream.empty();
        };
    }

    /** Notes what a new producer or consumer does. */
    void noteClient(AclOperation needed) {
        ofClient = needed;
        note(needed, List::of);
    }

    /** Notes the transactional id of a new producer, which its errors do not name. */
    void noteTransactionalId(String id) {
        transactionalIds = Set.of(id);
    }

    /** Returns the sentence that names the missing right, such as "User:ann may not Write topic orders". */
    String missing(AuthorizationException refused, String principal) {
        String message = String.valueOf(refused.getMessage());
        if (message.contains(NAMED_BY_SERVER))
            return message;
        ResourceType type = type(refused);
        Set<String> ofError = type == ResourceType.TRANSACTIONAL_ID ? transactionalIds : names(refused);
        Set<String> resources = type == ResourceType.CLUSTER ? Set.of(Resource.CLUSTER_NAME)
                : ofError.isEmpty() ? new TreeSet<>(names.get()) : ofError;
        AclOperation needed = ofError.isEmpty() || ofClient == null ? operation : ofClient;
        if (needed == null || resources.isEmpty())
            return principal + " lacks a permission: " + message;
        // A producer that may write to no topic is refused as a whole.
        AclOperation missing = needed == AclOperation.WRITE && type == ResourceType.CLUSTER
                ? AclOperation.IDEMPOTENT_WRITE
                : needed;
        return new AccessRight(missing, type, shorten(resources)).missingFor(principal);
    }

    private static String shorten(Set<String> resources) {
        String first = resources.stream().limit(MAX_NAMES).collect(Collectors.joining(", "));
        int more = resources.size() - MAX_NAMES;
        return more > 0 ? first + " and " + more + " more" : first;
    }

    private static ResourceType type(AuthorizationException refused) {
        return switch (refused) {
            case TopicAuthorizationException _ -> ResourceType.TOPIC;
            case GroupAuthorizationException _ -> ResourceType.GROUP;
            case TransactionalIdAuthorizationException _ -> ResourceType.TRANSACTIONAL_ID;
            case DelegationTokenAuthorizationException _ -> ResourceType.DELEGATION_TOKEN;
            default -> ResourceType.CLUSTER;
        };
    }

    /** Returns the names that the client reports. */
    private static Set<String> names(AuthorizationException refused) {
        if (refused instanceof TopicAuthorizationException topics && !topics.unauthorizedTopics().isEmpty())
            return new TreeSet<>(topics.unauthorizedTopics());
        return refused instanceof GroupAuthorizationException group && group.groupId() != null
                ? Set.of(group.groupId())
                : Set.of();
    }
}
