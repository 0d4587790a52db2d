package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.text.Blanks;
import java.util.LinkedHashMap;
import java.util.Map;

/** The values of a file that came from config providers. They may be secrets, whatever their key is. */
final class ProvidedValues {
    private record Line(String placeholder, String value) {}

    private final Map<String, Line> byName = new LinkedHashMap<>();

    void add(String name, String text, String resolved) {
        if (!resolved.equals(text))
            byName.put(name, new Line(Blanks.strip(text), Blanks.strip(resolved)));
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    /** Puts the placeholder back where a message about a key repeats its value, or an element of its list. */
    String hideIn(String message) {
        String hidden = message;
        for (Map.Entry<String, Line> each : byName.entrySet()) {
            if (message.contains(each.getKey()))
                hidden = hide(hidden, each.getKey(), each.getValue());
        }
        return hidden;
    }

    private static String hide(String message, String name, Line line) {
        String shown = ConfigKey.quote(line.placeholder());
        String hidden = message.replace(ConfigKey.quote(line.value()), shown)
                .replace(" " + line.value() + " of " + name, " " + shown + " of " + name);
        for (String element : line.value().split("[,;]", -1))
            hidden = hidden.replace(ConfigKey.quote(Blanks.strip(element)), shown);
        return hidden;
    }
}
