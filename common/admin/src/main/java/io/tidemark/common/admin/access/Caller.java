package io.tidemark.common.admin.access;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.status.CallerRequest;
import io.tidemark.common.status.NodeCall;
import java.util.Optional;
import org.apache.kafka.common.acl.AclBinding;

/**
 * The user of a command, as the cluster sees it.
 *
 * @param principal such as "User:ann"; empty if neither the cluster nor the client's settings tell
 * @param isSuperUser whether ACLs are known not to apply to it
 */
public record Caller(Optional<String> principal, boolean isSuperUser) {
    /** Asks the cluster. With Apache Kafka and older nodes, the name is that in the client's login. */
    public static Caller of(ClusterClient cluster) throws CommandException {
        return cluster.call(NodeCall.DESCRIBE_CALLER, CallerRequest.getDefaultInstance())
                .map(result -> new Caller(Optional.of(result.getPrincipal()), result.getIsSuperUser()))
                .orElseGet(() -> new Caller(cluster.configuredPrincipal(), false));
    }

    public boolean is(String other) {
        return principal.filter(other::equals).isPresent();
    }

    /** Returns whether a principal is the caller's, or might be. */
    public boolean mayBe(String other) {
        return principal.isEmpty() || is(other);
    }

    /** Returns whether an ACL is for the caller, or for all users. */
    public boolean isNamedBy(AclBinding acl) {
        String named = acl.entry().principal();
        return is(named) || named.equals(UserNames.principal(UserNames.EVERY_USER));
    }

    /** Returns whether an ACL may give the caller a right. A plug-in may apply other types of principals to it. */
    public boolean mayDependOn(AclBinding acl) {
        String named = acl.entry().principal();
        return mayBe(named) || (!isSuperUser && (isNamedBy(acl) || UserNames.inPrincipal(named).isEmpty()));
    }
}
