package io.tidemark.broker.console.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.LineDiff;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.SchemaLines;
import io.tidemark.common.admin.registry.SettingsClient;
import io.tidemark.common.admin.registry.VersionName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The list of subjects, and the versions of one. */
public final class SchemaPages {
    static final int MAX_SCHEMA_CHARS = 128 << 10;

    public record SubjectRow(String subject, int version, int id, String type) {}

    public record SubjectList(Paged<SubjectRow> subjects) implements View {}

    /** One version, and its changes since the version {@code base}, if there is one. */
    public record SubjectDetails(RegisteredVersion shown, List<Integer> versions, String compatibility,
            String mode, List<String> lines, Optional<Integer> base, List<String> changes) implements View {}

    private SchemaPages() {}

    public static void addTo(Routes routes) {
        routes.page("schemas", SchemaPages::list);
        routes.page("schema", SchemaPages::details);
        RegisterSchemaPages.addTo(routes);
    }

    private static PageResult list(Visit visit) throws CommandException {
        RegistryClient registry = visit.registry();
        Paged<String> names = Paged.byName(visit, registry.subjectsOfAllContexts(), name -> name);
        List<SubjectRow> rows = new ArrayList<>();
        for (String name : names.rows())
            registry.find(new VersionName(name, VersionName.LATEST)).ifPresent(latest -> rows.add(
                    new SubjectRow(name, latest.version(), latest.id(), latest.definition().schemaType())));
        return new FullPage(MenuItem.SCHEMAS, "Schemas", new SubjectList(names.with(rows)));
    }

    private static PageResult details(Visit visit) throws CommandException {
        RegistryClient registry = visit.registry();
        String subject = visit.require("subject");
        RegisteredVersion shown = registry
                .require(new VersionName(subject, version(visit, "version").orElse(VersionName.LATEST)));
        List<Integer> versions = registry.versions(subject, false).reversed();
        Optional<Integer> base = version(visit, "base")
                .or(() -> versions.stream().filter(each -> each < shown.version()).findFirst());
        List<String> changes = base.isEmpty() ? List.of()
                : LineDiff.of(withAttributes(registry.require(new VersionName(subject, base.get()))),
                        withAttributes(shown));
        JsonNode settings = registry.settings().effective(subject);
        return new FullPage(MenuItem.SCHEMAS, subject,
                new SubjectDetails(shown, versions, settings.path(SettingsClient.COMPATIBILITY).asText(),
                        settings.path(SettingsClient.MODE).asText(), text(shown), base, changes));
    }

    private static Optional<Integer> version(Visit visit, String parameter) throws CommandException {
        return visit.number(parameter, 1, Integer.MAX_VALUE).map(Long::intValue);
    }

    private static List<String> withAttributes(RegisteredVersion version) throws CommandException {
        return Stream.concat(SchemaLines.attributes(version.definition()).stream(), text(version).stream())
                .toList();
    }

    private static List<String> text(RegisteredVersion version) throws CommandException {
        if (version.definition().schema().length() > MAX_SCHEMA_CHARS)
            throw new CommandException("The " + version.name()
                    + " is too large for the console; 'tidemark schemas get' prints it");
        return SchemaLines.text(version.definition());
    }
}
