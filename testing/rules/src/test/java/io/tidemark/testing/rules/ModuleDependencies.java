package io.tidemark.testing.rules;

import java.util.Map;
import java.util.Set;

/**
 * The permitted dependencies between the Maven modules, each of which is the first package below {@code io.tidemark},
 * and between the packages of {@code common}.
 */
final class ModuleDependencies {
    static final String HOUSE = "io.tidemark";

    /** Each module, with the modules whose classes it may use. */
    static final Map<String, Set<String>> MODULES = Map.of( //
            "common", Set.of(), //
            "replication", Set.of("common"), //
            "controller", Set.of("common", "replication"), //
            "broker", Set.of("common", "replication", "controller"), //
            "cli", Set.of("common"), //
            "deploy", Set.of("common", "replication", "controller", "broker", "cli"));

    /** Each package of {@code common}, with the packages beside it that it may use. */
    static final Map<String, Set<String>> COMMON_PACKAGES = Map.ofEntries( //
            Map.entry("port", Set.of()), //
            Map.entry("system", Set.of("port")), //
            Map.entry("task", Set.of("port")), //
            Map.entry("budget", Set.of()), //
            Map.entry("disk", Set.of("port", "system")), //
            Map.entry("peer", Set.of("port", "system", "task")), //
            Map.entry("id", Set.of("port", "digest")), //
            Map.entry("digest", Set.of()), //
            Map.entry("mirror", Set.of("metadata")), //
            Map.entry("status", Set.of("digest", "mirror", "metadata")), //
            Map.entry("wire", Set.of("port", "id", "status")), //
            Map.entry("text", Set.of()), //
            Map.entry("schema", Set.of("text")), //
            Map.entry("audit", Set.of("text")), //
            Map.entry("balance", Set.of()), //
            Map.entry("metrics", Set.of("port")), //
            Map.entry("plugin", Set.of("port", "system", "task")), //
            Map.entry("config", Set.of("port", "system", "task", "budget", "id", "text", "plugin",
                    "audit")), //
            Map.entry("metadata", Set.of("port", "id", "audit")), //
            Map.entry("access", Set.of("port", "id", "metadata", "config", "plugin", "audit")), //
            Map.entry("quota", Set.of("metadata")), //
            Map.entry("tls", Set.of("port", "system", "text", "config", "metrics")), //
            Map.entry("sasl", Set.of("port", "system", "digest", "config", "metadata", "access", "plugin")), //
            Map.entry("admin",
                    Set.of("port", "system", "text", "config", "metadata", "access", "quota", "sasl",
                            "status", "id", "wire",
                            "mirror", "schema", "balance", "budget", "audit")));

    private ModuleDependencies() {}

    /** Returns the name that follows {@code parent} in a package's name, or "" if the package is not below it. */
    static String below(String parent, String packageName) {
        if (!packageName.startsWith(parent + "."))
            return "";
        String rest = packageName.substring(parent.length() + 1);
        int dot = rest.indexOf('.');
        return dot < 0 ? rest : rest.substring(0, dot);
    }
}
