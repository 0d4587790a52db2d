package io.tidemark.common.access;

import io.tidemark.common.metadata.record.AclAdded;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/** Finds the names to which an ACL applies. Stateless. */
public final class AclPatterns {
    private AclPatterns() {}

    /** Returns what all these names begin with; nothing for an ACL that names one resource. */
    public static Optional<String> prefixOf(AclAdded acl) {
        if (acl.getPatternType() == PatternType.PREFIXED.code())
            return Optional.of(acl.getResourceName());
        return acl.getResourceName().equals(ResourcePattern.WILDCARD_RESOURCE) ? Optional.of("")
                : Optional.empty();
    }

    public static Stream<String> matching(AclAdded acl, NavigableSet<String> names) {
        return prefixOf(acl)
                .map(prefix -> names.tailSet(prefix).stream().takeWhile(each -> each.startsWith(prefix)))
                .orElseGet(() -> Stream.of(acl.getResourceName()).filter(names::contains));
    }
}
