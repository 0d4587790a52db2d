package io.tidemark.common.admin.cluster;

import io.tidemark.common.access.AccessRight;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.DelegationTokenAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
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
