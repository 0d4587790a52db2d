package io.tidemark.common.access;

import io.tidemark.common.metadata.record.AclAdded;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.jspecify.annotations.Nullable;

/**
 * The ACLs for one type of resource, found by a resource's name. Immutable.
 *
 * <p>A lookup does not scan the patterns. All prefixes of a name are among those that the greatest pattern up to the
 * name begins with, so each pattern has a link to the longest other one that it begins with:
 *
 * <pre>
 *   sorted:   ord   orders   orders-eu   orders-us      name "orders-fr": greatest pattern up to it is orders-eu,
 *   link:      -      ord     orders      orders        then orders (matches), then ord (matches)
 * </pre>
 */
final class ResourceAcls {
    /** Follows a prefix to get the name of a resource that no literal pattern names. */
    static final String NO_NAME = "\0";

    private static final int NO_LINK = -1;

    private final Map<String, Permissions> literal;
    private final @Nullable Permissions all;
    private final String[] prefixes;
    private final Permissions[] prefixed;
    private final int[] links;

    ResourceAcls(List<AclAdded> acls) {
        Map<String, List<AclAdded>> byName = new HashMap<>();
        TreeMap<String, List<AclAdded>> byPrefix = new TreeMap<>();
        for (AclAdded each : acls) {
            Map<String, List<AclAdded>> patterns = each.getPatternType() == PatternType.PREFIXED.code()
                    ? byPrefix : byName;
            patterns.computeIfAbsent(each.getResourceName(), _ -> new ArrayList<>()).add(each);
        }
        literal = new HashMap<>();
        byName.forEach((name, its) -> literal.put(name, new Permissions(its)));
        all = literal.get(ResourcePattern.WILDCARD_RESOURCE);
        prefixes = byPrefix.keySet().toArray(String[]::new);
        prefixed = byPrefix.values().stream().map(Permissions::new).toArray(Permissions[]::new);
        links = links(prefixes);
    }

    private static int[] links(String[] sorted) {
        int[] links = new int[sorted.length];
        for (int i = 0; i < sorted.length; i++) {
            int link = i - 1;
            while (link != NO_LINK && !sorted[i].startsWith(sorted[link]))
                link = links[link];
            links[i] = link;
        }
        return links;
    }

    /** Returns the operations that all matching patterns together allow and deny from this host. */
    long find(String name, InetAddress host) {
        long operations = all == null ? Permissions.NONE : all.from(host);
        Permissions exact = literal.get(name);
        if (exact != null)
            operations |= exact.from(host);
        for (int i = greatestUpTo(name); i != NO_LINK; i = links[i]) {
            if (name.startsWith(prefixes[i]))
                operations |= prefixed[i].from(host);
        }
        return operations;
    }

    /** The same for a resource that wildcards and prefixes can close and describe, but not open. */
    long findByName(String name, InetAddress host) {
        Permissions exact = literal.get(name);
        return Permissions.onlyDescribing(find(name, host))
                | (exact == null ? Permissions.NONE : exact.from(host));
    }

    /** Returns whether any pattern matches the name. */
    boolean matches(String name) {
        if (all != null || literal.containsKey(name))
            return true;
        for (int i = greatestUpTo(name); i != NO_LINK; i = links[i]) {
            if (name.startsWith(prefixes[i]))
                return true;
        }
        return false;
    }

    private int greatestUpTo(String name) {
        int found = Arrays.binarySearch(prefixes, name);
        return found >= 0 ? found : -found - 2;
    }

    /** Returns one name that matches each pattern, and that matches no other literal pattern. */
    Stream<String> examples() {
        return Stream.concat(literal.keySet().stream(), Arrays.stream(prefixes).map(each -> each + NO_NAME));
    }
}
