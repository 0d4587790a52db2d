package io.tidemark.common.admin.audit;

import io.tidemark.common.audit.AuditEntry;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/** The ACL that an event adds or removes, or that a failed request has named. */
record AclValues(String principal, String resourceName, boolean isPrefixed) {
    static Optional<AclValues> of(AuditEntry entry) {
        return Stream.of(entry.newValues(), entry.oldValues(), entry.details())
                .filter(each -> each.containsKey("principal") && each.containsKey("pattern")).findFirst()
                .map(each -> new AclValues(each.getOrDefault("principal", ""), entry.resource().name(),
                        PatternType.PREFIXED.name().equals(each.get("pattern"))));
    }

    boolean covers(String name) {
        return isPrefixed ? name.startsWith(resourceName)
                : resourceName.equals(name) || resourceName.equals(ResourcePattern.WILDCARD_RESOURCE);
    }
}
