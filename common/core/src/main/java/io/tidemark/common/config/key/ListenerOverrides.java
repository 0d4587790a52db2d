package io.tidemark.common.config.key;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The values that are set for one listener, or for one SASL mechanism of a listener: {@code listener.name.NAME.KEY} and
 * {@code listener.name.NAME.MECHANISM.KEY}. Not modified after the file was read.
 */
public final class ListenerOverrides {
    public static final String PREFIX = "listener.name.";

    private final Map<String, Object> set = new HashMap<>();

    /** Adds the value of one line; returns false if there is no such key, or it cannot be set per listener. */
    public boolean read(String name, String text, List<String> problems) {
        String[] parts = name.substring(PREFIX.length()).split("\\.", 2);
        if (parts.length < 2 || parts[0].isEmpty())
            return false;
        int dot = parts[1].indexOf('.');
        return read(parts[0] + ".", parts[1], name, text, problems) || (dot > 0
                && read(parts[0] + "." + parts[1].substring(0, dot + 1), parts[1].substring(dot + 1), name,
                        text, problems));
    }

    private boolean read(String before, String keyName, String name, String text, List<String> problems) {
        Optional<ConfigKey<?>> key = NodeKeys.find(keyName).filter(ConfigKey::isPerListener);
        key.ifPresent(k -> {
            switch (k.parseAs(name, text)) {
                case Parsed.Good<?>(Object value) ->
                    set.put(before.toLowerCase(Locale.ROOT) + keyName, value);
                case Parsed.Bad<?> bad -> problems.add(bad.inFile());
            }
        });
        return key.isPresent();
    }

    /** The key in a name with the prefix of a listener, or of a listener and a SASL mechanism. */
    public static Optional<ConfigKey<?>> keyOf(String name) {
        String[] parts = name.substring(PREFIX.length()).split("\\.", 2);
        if (parts.length < 2 || parts[0].isEmpty())
            return Optional.empty();
        String afterMechanism = parts[1].substring(parts[1].indexOf('.') + 1);
        return NodeKeys.find(parts[1]).or(() -> NodeKeys.find(afterMechanism))
                .filter(ConfigKey::isPerListener);
    }

    /** The full names of the set keys, in lower case. */
    public Set<String> names() {
        return set.keySet().stream().map(name -> PREFIX + name).collect(Collectors.toUnmodifiableSet());
    }

    /** The value that is set under a full name. */
    public <T> Optional<T> named(String name, ConfigKey<T> key) {
        return at(name.substring(PREFIX.length(), name.length() - key.name().length()), key);
    }

    /** The listener in a full name. */
    public static String listenerOf(String name) {
        return name.substring(PREFIX.length()).split("\\.", 2)[0];
    }

    /** The value that is set for a listener. */
    public <T> Optional<T> find(String listener, ConfigKey<T> key) {
        return at(listener + ".", key);
    }

    /** The value that is set for a SASL mechanism of a listener. */
    public <T> Optional<T> find(String listener, String mechanism, ConfigKey<T> key) {
        return at(listener + "." + mechanism + ".", key);
    }

    @SuppressWarnings("unchecked") // The key's own parser created the value under its name.
    private <T> Optional<T> at(String before, ConfigKey<T> key) {
        return Optional.ofNullable((T) set.get(before.toLowerCase(Locale.ROOT) + key.name()));
    }
}
