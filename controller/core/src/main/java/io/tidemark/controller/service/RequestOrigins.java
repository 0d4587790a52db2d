package io.tidemark.controller.service;

import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.controller.audit.ChangeOrigin;
import io.tidemark.controller.call.ForwardRequest;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Finds who has asked for a forwarded request, for the audit trail. */
final class RequestOrigins {
    /** The requests that give a partition a leader and replicas again. All need Alter on the cluster. */
    private static final Set<ApiKeys> REPAIRS = EnumSet.of(ApiKeys.ELECT_LEADERS,
            ApiKeys.ALTER_PARTITION_REASSIGNMENTS, ApiKeys.UNREGISTER_BROKER, ApiKeys.ADD_RAFT_VOTER,
            ApiKeys.REMOVE_RAFT_VOTER);

    private RequestOrigins() {}

    static ChangeOrigin of(ForwardRequest request, ApiKeys key) {
        ChangeOrigin origin = of(request, key.name);
        return REPAIRS.contains(key) ? new ChangeOrigin(origin.actor(), key.name, true) : origin;
    }

    /** What a broker asks for itself is never held back, since it may be the audit topic. */
    static ChangeOrigin of(ForwardRequest request, String action) {
        return request.getClientAddress().isEmpty() ? new ChangeOrigin(AuditActor.CLUSTER, action, true)
                : new ChangeOrigin(new AuditActor(request.getPrincipal(), request.getClientAddress()), action,
                        false);
    }

    /** Returns the node that a request adds or removes. Such a change takes several entries of the log. */
    static Optional<AuditResource> changedNode(ApiMessage request) {
        return switch (request) {
            case UnregisterBrokerRequestData it -> Optional.of(AuditResource.broker(it.brokerId()));
            case AddRaftVoterRequestData it -> Optional.of(AuditResource.controller(it.voterId()));
            case RemoveRaftVoterRequestData it -> Optional.of(AuditResource.controller(it.voterId()));
            default -> Optional.empty();
        };
    }
}
