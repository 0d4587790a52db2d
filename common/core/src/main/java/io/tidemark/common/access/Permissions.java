package io.tidemark.common.access;

import io.tidemark.common.metadata.record.AclAdded;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;

/**
 * The operations that the ACLs of one principal and one resource pattern allow and deny. Immutable.
 *
 * <p>Operations are combined in one {@code long}: an allowed one sets the bit of its code, a denied one the same bit of
 * the upper half. So the permissions of several patterns and principals are joined by {@code |}.
 */
final class Permissions {
    static final long NONE = 0;

    private static final int DENIED_SHIFT = 32;
    private static final long ALL_OPERATIONS = 0xFFFF_FFFFL;

    /** Operations for the hosts of a range. */
    private record ForHosts(HostRange hosts, long operations) {}

    private final long forAllHosts;
    private final List<ForHosts> forSomeHosts;

    Permissions(List<AclAdded> acls) {
        long all = NONE;
        List<ForHosts> some = new ArrayList<>();
        for (AclAdded each : acls) {
            if (each.getHost().equals(HostRange.ALL))
                all |= operations(each);
            else
                some.add(new ForHosts(HostRange.of(each.getHost()), operations(each)));
        }
        forAllHosts = all;
        forSomeHosts = List.copyOf(some);
    }

    /** Returns the operations of an ACL. An operation or permission of a newer version changes nothing. */
    private static long operations(AclAdded acl) {
        AclOperation operation = AclOperation.fromCode((byte) acl.getOperation());
        if (operation == AclOperation.UNKNOWN)
            return NONE;
        return switch (AclPermissionType.fromCode((byte) acl.getPermissionType())) {
            case ALLOW -> allowed(operation);
            case DENY -> (operation == AclOperation.ALL ? ALL_OPERATIONS : bit(operation)) << DENIED_SHIFT;
            case ANY, UNKNOWN -> NONE;
        };
    }

    /** Returns an allowed operation with those that it implies. A denied operation implies no other. */
    private static long allowed(AclOperation operation) {
        return switch (operation) {
            case ALL -> ALL_OPERATIONS;
            case READ, WRITE, DELETE, ALTER -> bit(operation) | bit(AclOperation.DESCRIBE);
            case ALTER_CONFIGS -> bit(operation) | bit(AclOperation.DESCRIBE_CONFIGS);
            case UNKNOWN, ANY, CREATE, DESCRIBE, CLUSTER_ACTION, DESCRIBE_CONFIGS, IDEMPOTENT_WRITE,
                    CREATE_TOKENS,
                    DESCRIBE_TOKENS, TWO_PHASE_COMMIT ->
                bit(operation);
        };
    }

    private static long bit(AclOperation operation) {
        return 1L << operation.code();
    }

    /** Returns the operations without those that are allowed and do more than describe. */
    static long onlyDescribing(long operations) {
        return operations
                & (ALL_OPERATIONS << DENIED_SHIFT | bit(AclOperation.DESCRIBE)
                        | bit(AclOperation.DESCRIBE_CONFIGS));
    }

    static boolean isAllowed(long operations, AclOperation operation) {
        return (operations & bit(operation)) != 0;
    }

    static boolean isDenied(long operations, AclOperation operation) {
        return (operations >>> DENIED_SHIFT & bit(operation)) != 0;
    }

    /**
     * Returns the codes of the operations that are allowed and not denied, as bits.
     *
     * @param allowsOthers whether those are allowed, too, that are neither
     */
    static int allowed(long operations, boolean allowsOthers) {
        long allowed = allowsOthers ? ALL_OPERATIONS : operations;
        return (int) (allowed & ~(operations >>> DENIED_SHIFT));
    }

    /** Returns the operations that are allowed and denied from this host. */
    long from(InetAddress host) {
        long operations = forAllHosts;
        for (int i = 0; i < forSomeHosts.size(); i++) {
            ForHosts each = forSomeHosts.get(i);
            if (each.hosts().contains(host))
                operations |= each.operations();
        }
        return operations;
    }
}
