package io.tidemark.cli.kafka.configs;

import io.tidemark.common.admin.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The changes of {@code --alter}.
 *
 * @param set the new values by their keys
 * @param deleted the keys that get their default again
 */
record ConfigChanges(Map<String, String> set, List<String> deleted) {
    /** A comma that is not between square brackets. */
    private static final Pattern SEPARATOR = Pattern.compile(",(?![^\\[]*])");

    ConfigChanges {
        set = Map.copyOf(set);
        deleted = deleted.stream().map(String::strip).toList();
    }

    /**
     * Parses the value of {@code --add-config}, such as {@code retention.ms=1000,cleanup.policy=[compact,delete]}:
     * values with commas are in square brackets.
     */
    static Map<String, String> parse(String text) throws CommandException {
        Map<String, String> values = new TreeMap<>();
        for (String entry : SEPARATOR.split(text)) {
            int equals = entry.indexOf('=');
            if (equals < 1)
                throw new CommandException("'" + entry
                        + "' is not a setting; --add-config takes KEY=VALUE, several with commas between, and "
                        + "values with commas in square brackets");
            String value = entry.substring(equals + 1).strip();
            boolean isList = value.startsWith("[") && value.endsWith("]");
            values.put(entry.substring(0, equals).strip(),
                    isList ? value.substring(1, value.length() - 1).strip() : value);
        }
        return values;
    }

    boolean isEmpty() {
        return set.isEmpty() && deleted.isEmpty();
    }

    /** All keys, for messages. */
    List<String> keys() {
        List<String> keys = new ArrayList<>(set.keySet());
        keys.addAll(deleted);
        return keys;
    }
}
