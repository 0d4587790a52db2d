package io.tidemark.broker.console.schemas;

import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.RestJson;
import io.tidemark.common.admin.registry.SchemaCandidate;
import io.tidemark.common.admin.registry.SchemaDefinition;
import io.tidemark.common.admin.registry.SettingsClient;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.schema.SchemaType;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks a schema against a subject, and makes it the next version. */
public final class RegisterSchemaPages {
    private static final int MAX_REFERENCES = 100;

    /** {@code verdict} is empty before a check. */
    public record RegisterSchemaForm(String subject, String type, String schema, String references,
            Optional<SchemaCandidate> verdict, String compatibility) implements View {}

    private RegisterSchemaPages() {}

    static void addTo(Routes routes) {
        routes.page("schema-register", RegisterSchemaPages::form);
        routes.action("schema-register", RegisterSchemaPages::register);
    }

    /** Begins with the latest version, if there is one. */
    private static PageResult form(Visit visit) throws CommandException {
        String subject = visit.text("subject");
        Optional<RegisteredVersion> latest = subject.isEmpty() ? Optional.empty()
                : visit.registry().find(new VersionName(subject, VersionName.LATEST));
        if (latest.isEmpty())
            return page(
                    new RegisterSchemaForm(subject, SchemaType.AVRO.name(), "", "", Optional.empty(), ""));
        SchemaDefinition schema = latest.get().definition();
        requireEditable(schema.schema());
        return page(new RegisterSchemaForm(subject, schema.schemaType(), RestJson.indent(schema.schema()),
                schema.references().stream()
                        .map(each -> each.name() + "=" + each.subject() + ":" + each.version())
                        .collect(Collectors.joining("\n")),
                Optional.empty(), ""));
    }

    private static PageResult page(RegisterSchemaForm form) {
        return new FullPage(MenuItem.SCHEMAS, "Register schema", form);
    }

    private static void requireEditable(String schema) throws CommandException {
        if (schema.length() > SchemaPages.MAX_SCHEMA_CHARS)
            throw new CommandException(
                    "The schema is too large for the console; use 'tidemark schemas register'");
    }

    private static PageResult register(Visit visit) throws CommandException {
        RegistryClient registry = visit.registry();
        String subject = visit.require("subject");
        if (subject.isEmpty() || !subject.equals(subject.strip()))
            throw new CommandException("Enter the subject, without spaces at its ends");
        SchemaDefinition schema = typed(visit, registry, subject);
        SchemaCandidate verdict = SchemaCandidate.check(registry, subject, schema, false);
        if (visit.flag("check") || verdict.existing().isPresent() || !verdict.objections().isEmpty())
            return page(new RegisterSchemaForm(subject, schema.schemaType(), schema.schema(),
                    visit.text("references"), Optional.of(verdict),
                    registry.settings().effective(subject).path(SettingsClient.COMPATIBILITY).asText()));
        RegisteredVersion added = registry.register(subject, schema, false);
        return new SeeOther(Href.to("schema").with("subject", subject).with("version", added.version()),
                "Registered version " + added.version() + ", with id " + added.id());
    }

    private static SchemaDefinition typed(Visit visit, RegistryClient registry, String subject)
            throws CommandException {
        // A form sends each line break as CRLF.
        String text = visit.require("schema").replace("\r\n", "\n");
        requireEditable(text);
        Map<String, String> targets = new LinkedHashMap<>();
        for (String line : visit.text("references").lines().filter(each -> !each.isBlank())
                .limit(MAX_REFERENCES + 1).toList()) {
            String[] pair = line.split("=", 2);
            if (pair.length < 2 || targets.put(pair[0].strip(), pair[1].strip()) != null)
                throw new CommandException(
                        "Write each reference once, as NAME=SUBJECT:VERSION: '" + line + "'");
        }
        if (targets.size() > MAX_REFERENCES)
            throw new CommandException("The form takes at most " + MAX_REFERENCES + " references");
        return new SchemaDefinition(visit.choice("schema-type", EnumSet.allOf(SchemaType.class)).name(),
                SchemaCandidate.references(registry, subject, targets), null, null, text);
    }
}
