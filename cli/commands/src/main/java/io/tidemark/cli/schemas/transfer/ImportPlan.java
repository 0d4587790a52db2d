package io.tidemark.cli.schemas.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RestJson;
import io.tidemark.common.admin.registry.SchemaDefinition;
import io.tidemark.common.admin.registry.SettingsClient;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.schema.SchemaLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an import changes in its target, and the conflicts that prevent it. Making it changes nothing. */
final class ImportPlan {

    /** What to do where the target depends on a setting that the source has with another value. */
    enum SettingsChoice {
        REFUSE, KEEP, REPLACE
    }

    /** Each comes after those that it refers to. */
    final List<RegisteredVersion> additions = new ArrayList<>();
    /** Versions of the target that are soft-deleted in the source; each comes before those that it refers to. */
    final List<VersionName> deletions = new ArrayList<>();
    /** Subjects come before their contexts, since a read-only mode forbids changes below it. */
    final SortedMap<String, ObjectNode> settings = new TreeMap<>(Comparator
            .comparing((String scope) -> scope.equals(RegistryDump.GLOBAL))
            .thenComparing(Comparator.reverseOrder()));
    /** Subjects of the source that an interrupted import has left in IMPORT mode. */
    final Set<String> unfinished = new TreeSet<>();
    final List<String> conflicts = new ArrayList<>();
    /** The additions that cannot be parsed, with the reasons. They are stored as they are, since records name their ids. */
    final Map<VersionName, String> unparsed = new LinkedHashMap<>();

    private final RegistryDump source;
    private final RegistryDump target;

    ImportPlan(RegistryDump source, RegistryDump target, SettingsChoice choice) throws CommandException {
        this.source = source;
        this.target = target;
        source.subjects().stream()
                .filter(each -> isImporting(target.settingsOf(each)) && !isImporting(source.settingsOf(each)))
                .forEach(unfinished::add);
        planVersions();
        Set<String> usedContexts = target.versions().keySet().stream()
                .filter(each -> source.find(each).isEmpty())
                .flatMap(each -> Stream.of(VersionName.contextOf(each.subject()), RegistryDump.GLOBAL))
                .collect(Collectors.toSet());
        source.settings().keySet()
                .forEach(scope -> planSettings(scope, usedContexts.contains(scope), choice));
        checkModes();
    }

    private void planVersions() throws CommandException {
        VersionComparison comparison = new VersionComparison(source, target);
        for (RegisteredVersion each : ImportOrder.of(source)) {
            comparison.conflict(each).ifPresent(reason -> conflicts.add(each.name() + ": " + reason));
            Optional<RegisteredVersion> present = target.find(each.name());
            if (present.isEmpty()) {
                additions.add(each);
                comparison.parseFailure(each).ifPresent(reason -> unparsed.put(each.name(), reason));
            } else if (each.deleted() && !present.get().deleted()) {
                deletions.add(each.name());
            }
        }
        Collections.reverse(deletions);
    }

    /** The defaults of a context count as its settings if it is in use, by versions that the source lacks. */
    private void planSettings(String scope, boolean isInUse, SettingsChoice choice) {
        ObjectNode present = (isInUse ? SettingsClient.defaults() : RestJson.object())
                .setAll(lastingSettings(scope));
        source.settingsOf(scope).forEachEntry((key, value) -> {
            if (value.equals(lastingSettings(scope).get(key)))
                return;
            if (!present.has(key) || value.equals(present.get(key)) || choice == SettingsChoice.REPLACE)
                settings.computeIfAbsent(scope, _ -> RestJson.object()).set(key, value);
            else if (choice == SettingsChoice.REFUSE)
                conflicts.add(
                        "%s: %s is %s in the source, and %s here; add '--settings keep' or '--settings replace'"
                                .formatted(SettingsClient.describe(scope), key, value, present.get(key)));
        });
    }

    /** Setting IMPORT mode would bypass a read-only mode. */
    private void checkModes() {
        Stream<String> configured = settings.entrySet().stream()
                .filter(each -> !each.getValue().has(SettingsClient.MODE)).map(Map.Entry::getKey);
        Stream.of(additions.stream().map(RegisteredVersion::subject),
                deletions.stream().map(VersionName::subject), configured)
                .flatMap(scopes -> scopes).distinct().map(this::modeScope).distinct()
                .filter(scope -> SettingsClient.isReadOnly(target.settingsOf(scope)))
                .forEach(scope -> conflicts.add(SettingsClient.describe(scope)
                        + ": it is read-only here; 'tidemark schemas config' changes its mode"));
    }

    /** Returns the scope of the target whose mode applies to a scope. */
    private String modeScope(String scope) {
        List<String> withMode = Stream.of(scope, VersionName.contextOf(scope), RegistryDump.GLOBAL)
                .filter(each -> lastingMode(each) != null).toList();
        return withMode.stream().filter(each -> "READONLY_OVERRIDE".equals(lastingMode(each))).findFirst()
                .orElse(withMode.isEmpty() ? scope : withMode.getFirst());
    }

    /** Returns the mode that a subject gets back after its versions are added; null if it inherits one. */
    @Nullable
    String lastingMode(String scope) {
        return lastingSettings(scope).path(SettingsClient.MODE).textValue();
    }

    private ObjectNode lastingSettings(String scope) {
        ObjectNode own = target.settingsOf(scope);
        return unfinished.contains(scope) ? own.deepCopy().without(SettingsClient.MODE) : own;
    }

    /** Returns the scopes that refuse new schemas after the import, with their modes. */
    Map<String, String> closedScopes() {
        Map<String, String> modes = new TreeMap<>();
        target.settings().keySet()
                .forEach(scope -> modes.put(scope, Objects.toString(lastingMode(scope), "")));
        settings.forEach((scope, update) -> modes.put(scope,
                update.path(SettingsClient.MODE).asText(modes.getOrDefault(scope, ""))));
        modes.values().removeAll(Set.of("", "READWRITE"));
        return modes;
    }

    private static boolean isImporting(JsonNode settings) {
        return settings.path(SettingsClient.MODE).asText().equals(SettingsClient.IMPORT);
    }

    /**
     * Orders the versions of an import: a subject at a time, and each version after those that it refers to. The subjects
     * with the highest ids come first, so that the target gives its other clients ids above those still to be imported.
     */
    private static final class ImportOrder {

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
                            .comparingInt(
                                    (RegisteredVersion each) -> -highestIds.getOrDefault(each.subject(), 0))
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
}
