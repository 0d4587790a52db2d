package io.tidemark.common.admin.access;

import io.tidemark.common.access.AclNames;
import io.tidemark.common.admin.CommandException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** The operations that ACLs can allow, by the names that Kafka's tools have for them, such as DescribeConfigs. */
public final class ResourceOperations {
    private static final Set<AclOperation> NAMED = EnumSet.complementOf(EnumSet.of(AclOperation.UNKNOWN,
            AclOperation.ANY));

    private ResourceOperations() {}

    /** Returns the operations that exist for a type of resource, beside all of them. */
    public static Set<AclOperation> of(ResourceType type) {
        return switch (type) {
            case TOPIC -> EnumSet.of(AclOperation.READ, AclOperation.WRITE, AclOperation.CREATE,
                    AclOperation.DELETE, AclOperation.ALTER, AclOperation.DESCRIBE,
                    AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS);
            case GROUP -> EnumSet.of(AclOperation.READ, AclOperation.DELETE, AclOperation.DESCRIBE,
                    AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS);
            case CLUSTER -> EnumSet.of(AclOperation.CREATE, AclOperation.ALTER, AclOperation.DESCRIBE,
                    AclOperation.CLUSTER_ACTION, AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS,
                    AclOperation.IDEMPOTENT_WRITE);
            case TRANSACTIONAL_ID -> EnumSet.of(AclOperation.WRITE, AclOperation.DESCRIBE,
                    AclOperation.TWO_PHASE_COMMIT);
            case DELEGATION_TOKEN -> EnumSet.of(AclOperation.DESCRIBE);
            case USER -> EnumSet.of(AclOperation.CREATE_TOKENS, AclOperation.DESCRIBE_TOKENS);
            case ANY, UNKNOWN -> EnumSet.noneOf(AclOperation.class);
        };
    }

    /** Parses a name in any case, also with hyphens or underscores between its words. */
    public static AclOperation parse(String name) throws CommandException {
        String plain = name.replaceAll("[-_]", "");
        return NAMED.stream().filter(each -> AclNames.of(each).equalsIgnoreCase(plain))
                .findFirst()
                .orElseThrow(() -> new CommandException("There is no operation '" + name
                        + "', but these: " + String.join(", ", names())));
    }

    public static List<String> names() {
        return NAMED.stream().map(AclNames::of).toList();
    }
}
