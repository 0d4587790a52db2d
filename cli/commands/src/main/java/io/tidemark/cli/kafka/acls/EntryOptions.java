package io.tidemark.cli.kafka.acls;

import io.tidemark.cli.Converters;
import io.tidemark.cli.acls.ClientRole;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Option;

/** The options that say who may do what, or may not. */
final class EntryOptions {
    static final String ALLOWED = "--allow-principal";
    static final String DENIED = "--deny-principal";
    static final String PRODUCER = "--producer";
    static final String CONSUMER = "--consumer";
    static final String IDEMPOTENT = "--idempotent";

    private static final List<String> EVERY_HOST = List.of("*");

    @Option(names = ALLOWED, paramLabel = "PRINCIPAL", description = "The principal to allow, such as User:ann; User:* for all users. Repeatable.")
    private List<String> allowed = List.of();

    @Option(names = DENIED, paramLabel = "PRINCIPAL", description = "The principal to deny, which overrides an allow. Repeatable.")
    private List<String> denied = List.of();

    @Option(names = "--allow-host", paramLabel = "ADDRESS", description = "The host to allow access from (default: all). Repeatable.")
    private List<String> allowedHosts = EVERY_HOST;

    @Option(names = "--deny-host", paramLabel = "ADDRESS", description = "The host to deny access from. Repeatable.")
    private List<String> deniedHosts = EVERY_HOST;

    @Option(names = "--operation", paramLabel = "NAME", converter = Converters.ToOperation.class, completionCandidates = Converters.ToOperation.class, description = "Read, Write, Describe ...; All by default. Repeatable.")
    private List<AclOperation> operations = List.of(AclOperation.ALL);

    @Option(names = PRODUCER, description = "What a producer needs: Write, Describe and Create on the topic.")
    private boolean isProducer;

    @Option(names = CONSUMER, description = "What a consumer needs: Read and Describe on the topic, Read on the group.")
    private boolean isConsumer;

    @Option(names = IDEMPOTENT, description = "With --producer: IdempotentWrite on the cluster, too.")
    private boolean isIdempotent;

    boolean isIdempotent() {
        return isIdempotent;
    }

    boolean hasPrincipals() {
        return !allowed.isEmpty() || !denied.isEmpty();
    }

    List<String> principals() {
        List<String> all = new ArrayList<>(allowed);
        all.addAll(denied);
        return all;
    }

    /** Returns the operations on a type of resource. */
    Set<AclOperation> operations(ResourceType type) {
        Set<AclOperation> all = EnumSet.noneOf(AclOperation.class);
        if (isProducer)
            all.addAll(ClientRole.PRODUCER.operations(type));
        if (isConsumer)
            all.addAll(ClientRole.CONSUMER.operations(type));
        if (!isProducer && !isConsumer)
            all.addAll(operations);
        return all;
    }

    /** Returns the entries for these operations; none without a principal. */
    List<AccessControlEntry> entries(Collection<AclOperation> chosen) {
        List<AccessControlEntry> all = new ArrayList<>();
        for (AclOperation operation : chosen) {
            add(all, allowed, allowedHosts, operation, AclPermissionType.ALLOW);
            add(all, denied, deniedHosts, operation, AclPermissionType.DENY);
        }
        return all;
    }

    private static void add(List<AccessControlEntry> all, List<String> principals, List<String> hosts,
            AclOperation operation, AclPermissionType permission) {
        for (String principal : principals)
            hosts.forEach(host -> all.add(new AccessControlEntry(principal.strip(), host.strip(), operation,
                    permission)));
    }
}
