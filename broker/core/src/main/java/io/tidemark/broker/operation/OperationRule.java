package io.tidemark.broker.operation;

import com.google.protobuf.Message;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Decides who may call an operation, and what they see of its result. Only a node with an authorizer applies it.
 *
 * @param <Q> the arguments
 * @param requiredRights returns the rights that a client needs; a refusal names the first one that it lacks
 * @param permitted returns the arguments for the handler, without those that the client may not use
 * @param visible returns what the client may see of a part of the result
 */
public record OperationRule<Q>(BiFunction<Q, ClientAccess, List<AccessRight>> requiredRights,
        BiFunction<Q, ClientAccess, Q> permitted, BiFunction<VisibleStatus, Message, Message> visible) {
    /** Replaces a hidden topic, since an empty list stands for all topics. */
    private static final String NO_TOPIC = "";

    /** Returns a rule that needs some rights, and hides the topics that the client may not describe. */
    public static <Q> OperationRule<Q> requiring(BiFunction<Q, ClientAccess, List<AccessRight>> rights) {
        return new OperationRule<>(rights, (arguments, _) -> arguments, VisibleStatus::of);
    }

    /** Returns such a rule for rights on the cluster. */
    public static <Q> OperationRule<Q> onCluster(AclOperation... operations) {
        List<AccessRight> rights = Stream.of(operations).map(AccessRight::onCluster).toList();
        return requiring((_, _) -> rights);
    }

    /** Returns the same for names of topics. The handler gets no hidden one, since its counts would show that it exists. */
    public static OperationRule<List<String>> ofTopics(AclOperation... onCluster) {
        return OperationRule.<List<String>>onCluster(onCluster).permitting((topics, client) -> topics.stream()
                .map(each -> client.may(AclOperation.DESCRIBE, ResourceType.TOPIC, each) ? each : NO_TOPIC)
                .toList());
    }

    public OperationRule<Q> permitting(BiFunction<Q, ClientAccess, Q> arguments) {
        return new OperationRule<>(requiredRights, arguments, visible);
    }

    public <P extends Message> OperationRule<Q> showing(Class<P> type, BiFunction<VisibleStatus, P, P> own) {
        return new OperationRule<>(requiredRights, permitted,
                (status, part) -> type.isInstance(part) ? own.apply(status, type.cast(part))
                        : status.of(part));
    }

    public OperationRule<Q> showingAll() {
        return new OperationRule<>(requiredRights, permitted, (_, part) -> part);
    }
}
