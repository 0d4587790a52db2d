package io.tidemark.broker.api;

import io.tidemark.common.access.ApiOperations;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The authorized operations of a client, as the bit sets of responses (KIP-430). Without an authorizer they are all
 * operations that the resource type supports.
 */
public final class AuthorizedOperations {
    /** The value if the client did not request the operations. */
    public static final int NOT_REQUESTED = Integer.MIN_VALUE;

    public static final int ON_TOPIC = bits(ResourceType.TOPIC);
    public static final int ON_CLUSTER = bits(ResourceType.CLUSTER);
    public static final int ON_GROUP = bits(ResourceType.GROUP);

    private AuthorizedOperations() {}

    private static int bits(ResourceType type) {
        int bits = 0;
        for (AclOperation each : ApiOperations.supportedBy(type))
            bits |= 1 << each.code();
        return bits;
    }
}
