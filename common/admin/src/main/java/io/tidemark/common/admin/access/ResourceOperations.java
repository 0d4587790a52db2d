package io.tidemark.common.admin.access;

import io.tidemark.common.access.AclNames;
import io.tidemark.common.admin.CommandException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;

/** The operations that ACLs can allow, by the names that Kafka's tools have for them, such as DescribeConfigs. */
public final class ResourceOperations {
    private static final Set<AclOperation> NAMED = EnumSet.complementOf(EnumSet.of(AclOperation.UNKNOWN,
            AclOperation.ANY));

    private ResourceOperations() {}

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
