package io.tidemark.cli.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Properties that are written as options of the form {@code --property NAME=VALUE}. */
public final class ToolProperties {
    private ToolProperties() {}

    /** Parses properties; one without a value is empty, and the last one of a name counts. */
    public static Map<String, String> parse(List<String> properties) {
        Map<String, String> parsed = new HashMap<>();
        for (String property : properties) {
            int end = property.indexOf('=');
            parsed.put(end < 0 ? property : property.substring(0, end),
                    end < 0 ? "" : property.substring(end + 1));
        }
        return parsed;
    }

    /** Whether a property is {@code true}. */
    public static boolean isOn(Map<String, String> properties, String name, boolean otherwise) {
        String value = properties.get(name);
        return value == null ? otherwise : Boolean.parseBoolean(value.strip());
    }
}
