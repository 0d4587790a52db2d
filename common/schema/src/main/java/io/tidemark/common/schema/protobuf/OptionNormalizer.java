package io.tidemark.common.schema.protobuf;

import com.squareup.wire.schema.internal.parser.OptionElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Gives options one spelling: full names, sorted, and {@code (a).b = 1, (a).c = 2} as {@code (a) = {b: 1, c: 2}}. */
final class OptionNormalizer {

    private static final Comparator<String> BY_NAME = Comparator
            .comparing((String key) -> key.startsWith("[") ? key.substring(1, key.length() - 1) : key)
            .thenComparing(Comparator.naturalOrder());

    private final NameScope scope;
    /** The values of each field of one message. A value that is a message is another normalizer. */
    private final Map<String, List<Object>> fields = new TreeMap<>(BY_NAME);

    private OptionNormalizer(NameScope scope) {
        this.scope = scope;
    }

    static List<OptionElement> normalize(List<OptionElement> options, NameScope scope) {
        OptionNormalizer root = new OptionNormalizer(scope);
        options.forEach(option -> root.add(SyntaxTrees.key(option), SyntaxTrees.value(option)));
        List<OptionElement> normalized = new ArrayList<>();
        root.fields.forEach((key, values) -> values
                .forEach(value -> normalized.add(SyntaxTrees.option(key, build(value)))));
        return normalized;
    }

    private void add(String key, Object value) {
        if (value instanceof List<?> items) {
            items.forEach(item -> add(key, item));
            return;
        }
        String fullKey = key.startsWith("[") ? "[" + scope.extension(key.substring(1, key.length() - 1)) + "]"
                : key;
        List<Object> values = fields.computeIfAbsent(fullKey, _ -> new ArrayList<>());
        switch (value) {
            case OptionElement part ->
                lastMessage(values).add(SyntaxTrees.key(part), SyntaxTrees.value(part));
            case Map<?, ?> members -> {
                OptionNormalizer message = newMessage(values);
                members.forEach((name, member) -> message.add(name.toString(), member));
            }
            default -> values.add(value);
        }
    }

    private OptionNormalizer lastMessage(List<Object> values) {
        return !values.isEmpty() && values.getLast() instanceof OptionNormalizer last ? last
                : newMessage(values);
    }

    private OptionNormalizer newMessage(List<Object> values) {
        OptionNormalizer message = new OptionNormalizer(scope);
        values.add(message);
        return message;
    }

    private static Object build(Object value) {
        if (!(value instanceof OptionNormalizer message))
            return value;
        Map<String, Object> members = new LinkedHashMap<>();
        message.fields.forEach((key, values) -> members.put(key,
                values.size() == 1 ? build(values.getFirst())
                        : SyntaxTrees.map(values, OptionNormalizer::build)));
        return members;
    }
}
