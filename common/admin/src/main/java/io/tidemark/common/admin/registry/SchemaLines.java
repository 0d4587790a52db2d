package io.tidemark.common.admin.registry;

import io.tidemark.common.admin.text.ConsoleText;
import java.util.ArrayList;
import java.util.List;

/** Formats a schema as lines that are safe for a terminal. */
public final class SchemaLines {

    private SchemaLines() {}

    public static List<String> text(SchemaDefinition schema) {
        return RestJson.indent(schema.schema()).lines().map(ConsoleText::escape).toList();
    }

    /** Returns all but the text. */
    public static List<String> attributes(SchemaDefinition schema) {
        List<String> lines = new ArrayList<>(List.of("Type: " + schema.schemaType()));
        schema.references().forEach(
                each -> lines.add("Reference: " + each.name() + "=" + each.subject() + ":" + each.version()));
        if (schema.metadata() != null)
            lines.add("Metadata: " + schema.metadata().text());
        if (schema.ruleSet() != null)
            lines.add("Rules: " + schema.ruleSet().text());
        return lines.stream().map(ConsoleText::escape).toList();
    }
}
