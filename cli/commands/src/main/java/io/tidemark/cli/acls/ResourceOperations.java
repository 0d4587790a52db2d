package io.tidemark.cli.acls;

import io.tidemark.common.access.AclNames;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The operations that ACLs can allow, by the names that Kafka's tools have for them, such as DescribeConfigs. */
public final class ResourceOperations implements ITypeConverter<AclOperation>, Iterable<String> {
    private static final Set<AclOperation> NAMED = EnumSet.complementOf(EnumSet.of(AclOperation.UNKNOWN,
            AclOperation.ANY));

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
    @Override
    public AclOperation convert(String name) {
        String plain = name.replaceAll("[-_]", "");
        return NAMED.stream().filter(each -> AclNames.of(each).equalsIgnoreCase(plain))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("There is no operation '" + name
                        + "', but these: " + String.join(", ", this)));
    }

    /** Iterates over the names, which the shell completes. */
    @Override
    public Iterator<String> iterator() {
        return Arrays.stream(AclOperation.values()).filter(NAMED::contains).map(AclNames::of)
                .iterator();
    }
}
