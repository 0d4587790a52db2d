package io.tidemark.broker.access;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.SimulatedClient;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.Authorizer;
import java.net.InetAddress;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Grants exactly the given rights: none implies another. */
public record GrantedRights(Set<AccessRight> rights) implements Authorizer {
    private static final KafkaPrincipal ANN = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "ann");

    public static GrantedRights of(AccessRight... rights) {
        return new GrantedRights(Set.of(rights));
    }

    public static AccessRight onTopic(AclOperation operation, String name) {
        return new AccessRight(operation, ResourceType.TOPIC, name);
    }

    @Override
    public boolean isAllowed(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type, String name) {
        return rights.contains(new AccessRight(operation, type, name));
    }

    @Override
    public boolean isAllowedOnAny(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type) {
        return rights.stream().anyMatch(each -> each.operation() == operation && each.type() == type);
    }

    /** Asks a rule about a request of User:ann. */
    public static <Q extends ApiMessage, R extends ApiMessage> AccessDecision<Q, R> decide(
            AccessRule<Q, R> rule,
            int version, Q request, Authorizer authorizer) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(request.apiKey())
                .setRequestApiVersion((short) version);
        return rule.admit(new ApiRequest<>(SimulatedClient.connection(), header, request),
                TestAccess.of(ANN, InetAddress.getLoopbackAddress(), authorizer));
    }
}
