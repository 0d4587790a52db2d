package io.tidemark.common.admin.reconcile;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.declared.DeclaredScope.NameKind;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredSubject;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredVersion;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.reconcile.Difference.Action;
import io.tidemark.common.admin.reconcile.Difference.ResourceName;
import io.tidemark.common.admin.reconcile.Difference.RiskKind;
import io.tidemark.common.admin.registry.LineDiff;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.RegistryClient.VersionListing;
import io.tidemark.common.admin.registry.RestJson;
import io.tidemark.common.admin.registry.SchemaCandidate;
import io.tidemark.common.admin.registry.SchemaDefinition;
import io.tidemark.common.admin.registry.SchemaDefinition.NamedReference;
import io.tidemark.common.admin.registry.SchemaLines;
import io.tidemark.common.admin.registry.SchemaLinker;
import io.tidemark.common.admin.registry.SettingsClient;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.schema.InvalidSchemaException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Plans the versions and the compatibility of subjects. It deletes only softly, so that records stay readable. */
final class SchemaPlanner {
    private static final Pattern NTH_DECLARED = Pattern.compile("(.+)@([1-9]\\d{0,8})");

    private final Planning planning;
    private final StatePlan plan;
    private final RegistryClient registry;
    private final Map<String, DeclaredSubject> declared = new LinkedHashMap<>();
    private final Step<Compatibility> levels;
    private final Step<NthVersion> registrations;

    /** The numbers of the declared versions that are registered. Applying the plan adds the others. */
    private final Map<NthVersion, Integer> numbers = new HashMap<>();
    private final Set<String> visiting = new HashSet<>();
    private final Set<String> planned = new HashSet<>();
    private final Set<String> refused = new HashSet<>();
    private Map<String, NavigableMap<Integer, RegisteredVersion>> live = Map.of();

    /** A declared version of a subject; the index counts from 0. */
    private record NthVersion(String subject, int index) {}

    /** @param level empty to inherit it */
    private record Compatibility(String subject, Optional<String> level) {}

    SchemaPlanner(Planning planning, RegistryClient registry) {
        this.planning = planning;
        this.registry = registry;
        plan = planning.plan();
        planning.state().subjects().forEach(each -> declared.put(each.name(), each));
        levels = plan.step(Stage.SET_COMPATIBILITY, _ -> this::setCompatibility);
        registrations = plan.step(Stage.REGISTER_SCHEMAS, _ -> this::register);
    }

    /** Returns the versions that are not deleted, by subject and number. */
    static Map<String, NavigableMap<Integer, RegisteredVersion>> read(RegistryClient registry)
            throws CommandException {
        Map<String, NavigableMap<Integer, RegisteredVersion>> all = new TreeMap<>();
        // Only this listing fails on a node that may lack versions.
        registry.forEachVersion(VersionListing.ALL, each -> {
            if (!each.deleted())
                all.computeIfAbsent(each.subject(), _ -> new TreeMap<>()).put(each.version(), each);
        });
        return all;
    }

    void plan() throws CommandException {
        live = read(registry);
        for (DeclaredSubject subject : declared.values())
            planOnce(subject);
        planDeletions();
    }

    private static ResourceName name(DeclaredSubject subject) {
        return new ResourceName(Section.SCHEMAS, subject.name(), subject.at());
    }

    /** Plans a subject after those to which it refers. */
    private void planOnce(DeclaredSubject subject) throws CommandException {
        if (planned.contains(subject.name()))
            return;
        if (!visiting.add(subject.name()))
            throw new CommandException("its references form a cycle");
        try {
            planSubject(subject);
        } catch (CommandException e) {
            refused.add(subject.name());
            plan.refuse(name(subject), Step.ofOneResource(e, "Describe on its topic").getMessage());
        }
        planned.add(subject.name());
    }

    private void planSubject(DeclaredSubject subject) throws CommandException {
        Optional<Difference> level = compareCompatibility(subject);
        Map<NthVersion, Difference> missing = new LinkedHashMap<>();
        for (int index = 0; index < subject.versions().size(); index++) {
            NthVersion version = new NthVersion(subject.name(), index);
            planTargets(version);
            Optional<SchemaDefinition> schema = resolve(version);
            Optional<RegisteredVersion> existing = schema.isEmpty() ? Optional.empty()
                    : registry.lookUp(subject.name(), schema.get(), false);
            if (existing.isPresent() && !missing.isEmpty())
                throw new CommandException(
                        "it lacks an earlier schema, which would become its latest version");
            existing.ifPresent(each -> numbers.put(version, each.version()));
            // The registry can only judge the next version, and only by the compatibility that it has now.
            if (existing.isEmpty() && schema.isPresent() && missing.isEmpty()
                    && (level.isEmpty() || !live.containsKey(subject.name())))
                requireAccepted(subject.name(), schema.get());
            if (existing.isEmpty())
                missing.put(version, registration(subject, index));
        }
        level.ifPresent(each -> levels.add(each, new Compatibility(subject.name(), subject.compatibility())));
        missing.forEach((version, change) -> registrations.add(change, version, Step.BATCH_WEIGHT));
    }

    private void requireAccepted(String subject, SchemaDefinition schema) throws CommandException {
        List<String> objections = SchemaCandidate.check(registry, subject, schema, false).objections();
        if (!objections.isEmpty())
            throw new CommandException(
                    "the registry would refuse the schema: " + String.join("; ", objections));
    }

    private Difference registration(DeclaredSubject subject, int index) throws CommandException {
        DeclaredVersion version = subject.versions().get(index);
        NavigableMap<Integer, RegisteredVersion> versions = live.get(subject.name());
        List<String> lines = new ArrayList<>();
        lines.add(versions == null && index == 0 ? "type: " + version.definition().schemaType()
                : "a new version");
        version.references().forEach((name, target) -> lines.add("reference: " + name + " is " + target));
        if (versions != null)
            lines.addAll(LineDiff.of(SchemaLines.text(versions.lastEntry().getValue().definition()),
                    SchemaLines.text(asStored(subject.name(), version))));
        return new ResourceName(Section.SCHEMAS, subject.name(), version.at())
                .to(versions == null && index == 0 ? Action.CREATE : Action.UPDATE, lines);
    }

    /** Returns a schema in the registry's layout, so that a comparison shows only what has changed. */
    private SchemaDefinition asStored(String subject, DeclaredVersion version) throws CommandException {
        SchemaDefinition schema = version.definition().withReferences(
                version.references().entrySet().stream().map(each -> parse(each.getKey(), each.getValue()))
                        .toList());
        try {
            return schema.withText(SchemaLinker.parse(subject, schema, registry::find).canonicalText());
        } catch (InvalidSchemaException _) {
            // It may use what the same plan adds to another schema.
            return schema;
        }
    }

    private Optional<Difference> compareCompatibility(DeclaredSubject subject) throws CommandException {
        ObjectNode own = registry.settings().own(subject.name()).without(SettingsClient.MODE);
        String before = own.path(SettingsClient.COMPATIBILITY).asText();
        String after = subject.compatibility().orElse("");
        String now = "compatibility: " + before;
        if (before.equals(after))
            return Optional.empty();
        if (!after.isEmpty())
            return Optional.of(
                    name(subject).to(Action.UPDATE, List.of(now + (before.isEmpty() ? "" : " → ") + after)));
        if (own.size() > 1)
            plan.keep(name(subject), now + "; the registry would remove its other settings with it");
        else if (planning.prunes(name(subject), now, planning.isInScope(NameKind.SUBJECTS, subject.name())))
            return Optional.of(name(subject).to(Action.UPDATE, List.of(now + " → the default")));
        return Optional.empty();
    }

    // ---- references

    private DeclaredVersion declaration(NthVersion version) {
        return requireNonNull(declared.get(version.subject())).versions().get(version.index());
    }

    private static NamedReference parse(String name, String target) {
        Matcher nth = NTH_DECLARED.matcher(target);
        return nth.matches() ? new NamedReference(name, nth.group(1), VersionName.LATEST)
                : SchemaCandidate.reference(name, target);
    }

    /** Returns the declared version that a reference means; nothing if it means one of the registry. */
    private Optional<NthVersion> declaredTarget(String referrer, String target) throws CommandException {
        VersionName name = parse("", target).target(referrer);
        DeclaredSubject subject = declared.get(name.subject());
        int count = subject == null ? 0 : subject.versions().size();
        Matcher nth = NTH_DECLARED.matcher(target);
        int number = nth.matches() ? Integer.parseInt(nth.group(2)) : count;
        if (number > count)
            throw new CommandException("it refers to " + target + ", but the files declare "
                    + ConsoleText.count(count, "version") + " of that subject");
        return count == 0 || name.version() != VersionName.LATEST ? Optional.empty()
                : Optional.of(new NthVersion(name.subject(), number - 1));
    }

    private void planTargets(NthVersion version) throws CommandException {
        for (String target : declaration(version).references().values()) {
            NthVersion other = declaredTarget(version.subject(), target).orElse(null);
            if (other == null
                    || (other.subject().equals(version.subject()) && other.index() < version.index()))
                continue;
            planOnce(requireNonNull(declared.get(other.subject())));
            if (refused.contains(other.subject()))
                throw new CommandException("it refers to " + other.subject() + ", which is refused");
        }
    }

    /** Returns a version with the numbers of its references; nothing while one of them is not registered. */
    private Optional<SchemaDefinition> resolve(NthVersion version) throws CommandException {
        List<NamedReference> references = new ArrayList<>();
        for (Map.Entry<String, String> each : declaration(version).references().entrySet()) {
            NamedReference given = parse(each.getKey(), each.getValue());
            Optional<NthVersion> target = declaredTarget(version.subject(), each.getValue());
            Integer number = target.isPresent() ? numbers.get(target.get())
                    : Integer.valueOf(registry.require(given.target(version.subject())).version());
            if (number == null)
                return Optional.empty();
            references.add(new NamedReference(given.name(), given.subject(), number));
        }
        return Optional.of(declaration(version).definition().withReferences(references));
    }

    // ---- deletions

    /** A schema gets a higher id than those to which it refers, so in this order a referrer goes first. */
    private void planDeletions() {
        List<RegisteredVersion> all = live.values().stream().flatMap(each -> each.values().stream())
                .sorted(Comparator.comparingInt(RegisteredVersion::id).reversed()).toList();
        Set<VersionName> needed = new HashSet<>();
        all.stream().filter(each -> !isUndeclared(each)).forEach(each -> needed.addAll(each.targets()));
        Step<VersionName> deletions = plan.step(Stage.DELETE_SCHEMAS,
                _ -> each -> registry.delete(each, false));
        for (RegisteredVersion version : all.stream().filter(this::isUndeclared).toList()) {
            ResourceName name = new ResourceName(Section.SCHEMAS, version.subject());
            String part = "version " + version.version();
            if (needed.contains(version.name())) {
                plan.keep(name, part + "; another schema refers to it");
            } else if (planning.prunes(name, part,
                    planning.isInScope(NameKind.SUBJECTS, version.subject()))) {
                deletions.add(name.to(Action.REMOVE, List.of(part)).risking(RiskKind.DATA,
                        "producers can no longer look it up; its records stay readable"), version.name());
                continue;
            }
            needed.addAll(version.targets());
        }
    }

    /** The versions before the declared one are a subject's history, which the files need not list. */
    private boolean isUndeclared(RegisteredVersion version) {
        DeclaredSubject subject = declared.get(version.subject());
        if (subject == null)
            return planning.isInScope(NameKind.SUBJECTS, version.subject());
        return IntStream.range(0, subject.versions().size()).allMatch(index -> version.version() > numbers
                .getOrDefault(new NthVersion(subject.name(), index), Integer.MAX_VALUE));
    }

    // ---- requests

    private void setCompatibility(Compatibility change) throws CommandException {
        if (change.level().isEmpty())
            registry.settings().removeConfig(change.subject());
        else
            registry.settings().update(change.subject(),
                    RestJson.object().put(SettingsClient.COMPATIBILITY, change.level().get()), false);
    }

    private void register(NthVersion version) throws CommandException {
        if (version.index() > 0
                && !numbers.containsKey(new NthVersion(version.subject(), version.index() - 1)))
            throw new CommandException("an earlier version is not registered");
        SchemaDefinition schema = resolve(version)
                .orElseThrow(() -> new CommandException("a schema to which it refers is not registered"));
        numbers.put(version, registry.register(version.subject(), schema, false).version());
    }
}
