package io.tidemark.common.schema.protobuf;

import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.OptionElement.Kind;
import com.squareup.wire.schema.internal.parser.OptionElement.OptionPrimitive;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kotlin.ranges.IntRange;

/** Typed views of what Wire's syntax tree has as strings and untyped lists. */
final class SyntaxTrees {

    static final int MAX_FIELD_NUMBER = (1 << 29) - 1;

    private static final Pattern MAP = Pattern.compile("map<([^,]++), (.+)>");

    /** The key and value types of a map field. */
    record MapType(String key, String value) {

        static Optional<MapType> of(String type) {
            Matcher map = MAP.matcher(type);
            return map.matches() ? Optional.of(new MapType(map.group(1), map.group(2))) : Optional.empty();
        }

        String text() {
            return "map<" + key + ", " + value + ">";
        }
    }

    private SyntaxTrees() {}

    static <T> List<T> only(Class<T> type, List<?> elements) {
        return elements.stream().filter(type::isInstance).map(type::cast).toList();
    }

    static <T, R> List<R> map(List<T> elements, Function<T, R> function) {
        return elements.stream().map(function).toList();
    }

    /** Returns the paths of the plain, the public and the weak imports, in this order. */
    static List<String> imports(ProtoFileElement file) {
        return Stream.of(file.getImports(), file.getPublicImports(), file.getWeakImports())
                .flatMap(List::stream).distinct().map(StringLiterals::text).toList();
    }

    static List<Object> reservedValues(List<ReservedElement> statements) {
        return statements.stream().flatMap(statement -> statement.getValues().stream()).toList();
    }

    static List<ReservedElement> reservedStatements(List<IntRange> ranges, List<String> names) {
        return Stream.<Object>concat(ranges.stream(), names.stream())
                .map(value -> new ReservedElement(ProtoReader.LOCATION, "", List.of(value))).toList();
    }

    /** Returns the numbers and ranges among the values of {@code reserved} or {@code extensions}. */
    static List<IntRange> ranges(List<Object> values) {
        return only(IntRange.class,
                map(values, value -> value instanceof Integer n ? new IntRange(n, n) : value));
    }

    static boolean isMapEntry(MessageElement message) {
        return message.getOptions().stream().anyMatch(option -> !option.isParenthesized()
                && option.getName().equals("map_entry") && option.getKind() == Kind.BOOLEAN
                && option.getValue().equals("true"));
    }

    /** Returns an option's value in the form of the values within braces. */
    static Object value(OptionElement option) {
        return switch (option.getKind()) {
            case BOOLEAN, NUMBER, ENUM -> new OptionPrimitive(option.getKind(), option.getValue());
            case STRING, MAP, LIST, OPTION -> option.getValue();
        };
    }

    /** Returns an option's name in the form of the keys within braces. */
    static String key(OptionElement option) {
        return option.isParenthesized() ? "[" + option.getName() + "]" : option.getName();
    }

    /** Returns the option with a {@link #key} and a {@link #value}. */
    static OptionElement option(String key, Object value) {
        boolean custom = key.startsWith("[");
        String name = custom ? key.substring(1, key.length() - 1) : key;
        return switch (value) {
            case OptionPrimitive word -> new OptionElement(name, word.getKind(), word.getValue(), custom);
            case Map<?, ?> fields -> new OptionElement(name, Kind.MAP, fields, custom);
            case List<?> items -> new OptionElement(name, Kind.LIST, items, custom);
            default -> new OptionElement(name, Kind.STRING, value, custom);
        };
    }

    /** Returns the JSON name of a field that does not set one. */
    static String camelCase(String name) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c != '_')
                out.append(i > 0 && name.charAt(i - 1) == '_' ? Character.toUpperCase(c) : c);
        }
        return out.toString();
    }
}
