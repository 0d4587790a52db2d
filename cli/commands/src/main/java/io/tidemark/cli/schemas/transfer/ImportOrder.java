package io.tidemark.cli.schemas.transfer;

import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.SchemaDefinition;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.schema.SchemaLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Orders the versions of an import: a subject at a time, and each version after those that it refers to. The subjects
 * with the highest ids come first, so that the target gives its other clients ids above those still to be imported.
 */
final class ImportOrder {

    private final RegistryDump source;
    private final Set<VersionName> visited = new HashSet<>();
    private final List<RegisteredVersion> ordered = new ArrayList<>();

    private ImportOrder(RegistryDump source) {
        this.source = source;
    }

    static List<RegisteredVersion> of(RegistryDump source) {
        Map<String, Integer> highestIds = source.versions().values().stream()
                .collect(Collectors.toMap(RegisteredVersion::subject, RegisteredVersion::id, Math::max));
        ImportOrder order = new ImportOrder(source);
        source.versions().values().stream()
                .sorted(Comparator
                        .comparingInt((RegisteredVersion each) -> -highestIds.getOrDefault(each.subject(), 0))
                        .thenComparing(RegisteredVersion::subject)
                        .thenComparingInt(RegisteredVersion::version))
                .forEachOrdered(each -> order.visit(each, 0));
        return order.ordered;
    }

    /** Cycles and longer chains have no valid order; {@link VersionComparison} fails to parse them. */
    private void visit(RegisteredVersion version, int depth) {
        if (depth > SchemaLimits.MAX_DEPTH || !visited.add(version.name()))
            return;
        for (SchemaDefinition.NamedReference each : version.definition().references())
            source.find(each.target(version.subject())).ifPresent(target -> visit(target, depth + 1));
        ordered.add(version);
    }
}
