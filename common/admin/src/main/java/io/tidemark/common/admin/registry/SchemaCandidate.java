package io.tidemark.common.admin.registry;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.SchemaDefinition.NamedReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a subject would do with a schema, for the command and the console.
 *
 * @param existing the version that has the schema already
 * @param objections why the subject would refuse it
 */
public record SchemaCandidate(Optional<RegisteredVersion> existing, List<String> objections) {
    private static final Pattern WITH_VERSION = Pattern.compile("(.+):(?:(\\d{1,9})|latest)");

    public static SchemaCandidate check(RegistryClient registry, String subject, SchemaDefinition schema,
            boolean normalize) throws CommandException {
        Optional<RegisteredVersion> existing = registry.lookUp(subject, schema, normalize);
        if (existing.isPresent())
            return new SchemaCandidate(existing, List.of());
        String mode = registry.settings().effective(subject).path(SettingsClient.MODE).asText();
        return new SchemaCandidate(existing, mode.equals("READWRITE")
                ? registry.check(subject, schema, normalize) : List.of("its mode is " + mode));
    }

    /** Resolves the references of a subject's schema, whose targets are written SUBJECT[:VERSION]. */
    public static List<NamedReference> references(RegistryClient registry, String subject,
            Map<String, String> targets) throws CommandException {
        List<NamedReference> resolved = new ArrayList<>();
        for (Map.Entry<String, String> each : targets.entrySet()) {
            NamedReference given = reference(each.getKey(), each.getValue());
            resolved.add(new NamedReference(given.name(), given.subject(),
                    registry.require(given.target(subject)).version()));
        }
        return resolved;
    }

    /** Parses a target that is written SUBJECT[:VERSION]. */
    public static NamedReference reference(String name, String target) {
        Matcher parts = WITH_VERSION.matcher(target);
        if (!parts.matches())
            return new NamedReference(name, target, VersionName.LATEST);
        return new NamedReference(name, parts.group(1),
                parts.group(2) == null ? VersionName.LATEST : Integer.parseInt(parts.group(2)));
    }
}
