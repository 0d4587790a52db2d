package io.tidemark.broker.api;

import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;

/**
 * The authorized operations of a client, as the bit sets of responses (KIP-430). Without an authorizer they are all
 * operations that the resource type supports.
 */
public final class AuthorizedOperations {
    /** The value if the client did not request the operations. */
    public static final int NOT_REQUESTED = Integer.MIN_VALUE;

    public static final int ON_TOPIC = bits(EnumSet.of(AclOperation.READ, AclOperation.WRITE,
            AclOperation.CREATE, AclOperation.DESCRIBE, AclOperation.DELETE, AclOperation.ALTER,
            AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS));

    public static final int ON_CLUSTER = bits(EnumSet.of(AclOperation.CREATE, AclOperation.CLUSTER_ACTION,
            AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS, AclOperation.IDEMPOTENT_WRITE,
            AclOperation.ALTER, AclOperation.DESCRIBE));

    public static final int ON_GROUP = bits(
            EnumSet.of(AclOperation.READ, AclOperation.DELETE, AclOperation.DESCRIBE,
                    AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS));

    private AuthorizedOperations() {}

    private static int bits(Set<AclOperation> operations) {
        int bits = 0;
        for (AclOperation each : operations)
            bits |= 1 << each.code();
        return bits;
    }
}
