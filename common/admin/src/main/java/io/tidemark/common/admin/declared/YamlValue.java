package io.tidemark.common.admin.declared;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.UserNames;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.config.key.NearestName;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * A value in a YAML file, with its line. Scalars are taken as they are written, and their key decides what they mean: a
 * topic may be called {@code no} or {@code 010}. Errors do not quote the file, in which somebody may have put a
 * password.
 *
 * @param name how errors call it
 */
record YamlValue(Node node, String name, SourceLine at) {
    private static final int MAX_FILE_BYTES = 32 << 20;

    /** The most mappings that {@code <<} may merge into one, directly or not. Aliases can form cycles. */
    private static final int MAX_MERGED = 100;

    private static final Pattern WHOLE_NUMBER = Pattern.compile("\\d{1,9}");

    /** The entries of a mapping whose keys are fixed. */
    record YamlFields(YamlValue whole, Map<String, YamlValue> byKey) {
        boolean has(String key) {
            return byKey.containsKey(key);
        }

        YamlValue required(String key) throws CommandException {
            YamlValue value = byKey.get(key);
            if (value == null)
                throw whole.error("lacks '" + key + "'");
            return value;
        }

        <T> Optional<T> optional(String key, Conversion<T> conversion) throws CommandException {
            return has(key) ? Optional.of(conversion.apply(required(key))) : Optional.empty();
        }

        /** Converts a list, or a single value in place of one. */
        <T> List<T> several(String key, Conversion<T> conversion) throws CommandException {
            return optional(key, value -> value.oneOrMore(conversion)).orElse(List.of());
        }

        /** Converts a mapping with any keys, and keeps their order. */
        <T> Map<String, T> mapping(String key, EntryConversion<T> conversion) throws CommandException {
            Map<String, T> converted = new LinkedHashMap<>();
            for (Map.Entry<String, YamlValue> each : optional(key, YamlValue::entries).orElse(Map.of())
                    .entrySet())
                converted.put(each.getKey(), conversion.apply(each.getKey(), each.getValue()));
            return converted;
        }

        boolean isTrue(String key) throws CommandException {
            return optional(key, YamlValue::flag).orElse(false);
        }

        void requireNotBoth(String one, String other) throws CommandException {
            if (has(one) && has(other))
                throw whole.error("has both '" + one + "' and '" + other + "'; keep one of them");
        }
    }

    @FunctionalInterface
    interface Conversion<T> {
        T apply(YamlValue value) throws CommandException;
    }

    @FunctionalInterface
    interface EntryConversion<T> {
        T apply(String key, YamlValue value) throws CommandException;
    }

    @FunctionalInterface
    interface Check<T> {
        T run() throws CommandException;
    }

    /** Returns the documents of a file, without those that have only comments. */
    static List<YamlValue> documents(Path file) throws CommandException {
        String text = TextFile.read(file, MAX_FILE_BYTES);
        // A redirection leaves such a file if the program that was to fill it has failed.
        if (text.isBlank())
            throw new SourceLine(file, 1).error("the file is empty; delete it, or write a comment into it");
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MAX_FILE_BYTES);
        // Aliases are never expanded, and the reader follows them only to the depth of the format.
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        options.setTagInspector(_ -> true);
        StreamReader reader = new StreamReader(text);
        List<YamlValue> documents = new ArrayList<>();
        try {
            Composer composer = new Composer(new ParserImpl(reader, options), new Resolver(), options);
            while (composer.checkNode()) {
                Node root = composer.getNode();
                if (!root.getTag().equals(Tag.NULL))
                    documents.add(new YamlValue(root, "the document", line(file, root.getStartMark())));
            }
            return documents;
        } catch (MarkedYAMLException e) {
            throw syntaxError(file, e);
        } catch (ReaderException e) {
            long breaks = text.substring(0, text.indexOf(e.getCodePoint())).chars()
                    .filter(each -> each == '\n')
                    .count();
            throw new SourceLine(file, (int) breaks + 1)
                    .error("YAML does not allow the character U+%04X".formatted(e.getCodePoint()));
        } catch (YAMLException e) {
            throw line(file, reader.getMark()).error("this is not valid YAML: " + e.getMessage());
        }
    }

    private static CommandException syntaxError(Path file, MarkedYAMLException failure) {
        String problem = String.valueOf(failure.getProblem());
        String context = Objects.requireNonNullElse(failure.getContext(), "");
        SourceLine at = line(file, failure.getProblemMark());
        if (problem.contains("(TAB)"))
            return at.error("YAML does not allow a tab here; indent with spaces");
        if (problem.contains("undefined alias") || context.contains("an alias"))
            return at.error("a * begins an alias, but there is no such anchor; put a text with it in quotes");
        Mark start = failure.getContextMark();
        return at.error("this is not valid YAML: " + problem + (start == null || context.isEmpty() ? ""
                : ", " + context + " that begins in line " + line(file, start).line()));
    }

    private static SourceLine line(Path file, Mark mark) {
        return new SourceLine(file, mark.getLine() + 1);
    }

    /** Returns an error about this value; the text continues a sentence that begins with its name. */
    CommandException error(String predicate) {
        return at.error(name + " " + predicate);
    }

    /** Runs a check that knows nothing of files, and adds this line to its error. */
    <T> T located(Check<T> check) throws CommandException {
        try {
            return check.run();
        } catch (CommandException e) {
            throw at.error(String.valueOf(e.getMessage()));
        }
    }

    /** Returns a scalar, which may be {@code ""}. */
    String textOrEmpty() throws CommandException {
        ScalarNode scalar = as(ScalarNode.class, "a single value");
        if (scalar.getTag().equals(Tag.NULL))
            throw error(
                    "has no value; put quotes around an empty text, the word null, or a text with a comma in braces");
        return scalar.getValue();
    }

    String text() throws CommandException {
        String text = textOrEmpty();
        if (text.isBlank())
            throw error("is empty");
        return text;
    }

    String userName() throws CommandException {
        String text = text();
        return located(() -> UserNames.parse(text));
    }

    boolean flag() throws CommandException {
        return oneOf(List.of(true, false), String::valueOf);
    }

    int count(int max) throws CommandException {
        String text = text();
        int number = WHOLE_NUMBER.matcher(text).matches() ? Integer.parseInt(text) : 0;
        if (number < 1 || number > max)
            throw error("must be a whole number from 1 to " + ConsoleText.number(max));
        return number;
    }

    /** Returns the choice with this name, in any case. */
    <T> T oneOf(List<T> choices, Function<T, String> names) throws CommandException {
        String text = text();
        return choices.stream().filter(each -> names.apply(each).equalsIgnoreCase(text)).findFirst()
                .orElseThrow(
                        () -> error("must be one of "
                                + choices.stream().map(names).collect(Collectors.joining(", "))));
    }

    /** Returns a path, which is relative to the folder of the file that names it. */
    Path path() throws CommandException {
        try {
            // With the dot, a dash is a file, and not stdin.
            return at.file().resolveSibling(text().equals("-") ? "./-" : text());
        } catch (InvalidPathException e) {
            throw error("is not a path: " + e.getReason());
        }
    }

    List<YamlValue> items() throws CommandException {
        return as(SequenceNode.class, "a list").getValue().stream()
                .map(each -> new YamlValue(each, "an entry of " + name, line(at.file(), each.getStartMark())))
                .toList();
    }

    /** Converts a list that is not empty, or a single value. */
    <T> List<T> oneOrMore(Conversion<T> conversion) throws CommandException {
        List<T> converted = new ArrayList<>();
        for (YamlValue each : node instanceof SequenceNode ? items() : List.of(this))
            converted.add(conversion.apply(each));
        if (converted.isEmpty())
            throw error("is an empty list");
        return converted;
    }

    /** Returns a scalar, or the scalars of a list with commas between them. */
    String joined() throws CommandException {
        if (!(node instanceof SequenceNode))
            return textOrEmpty();
        return items().isEmpty() ? "" : String.join(",", oneOrMore(YamlValue::text));
    }

    /** Returns the entries of a mapping, with those that it merges. */
    Map<String, YamlValue> entries() throws CommandException {
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        Deque<YamlValue> pending = new ArrayDeque<>(List.of(this));
        for (int merged = 0; !pending.isEmpty(); merged++) {
            if (merged > MAX_MERGED)
                throw error("merges itself, or more than " + MAX_MERGED + " mappings");
            Map<String, YamlValue> own = pending.pop().ownEntries();
            YamlValue sources = own.remove("<<");
            own.forEach(entries::putIfAbsent);
            if (sources != null)
                sources.oneOrMore(each -> each).reversed().forEach(pending::push);
        }
        return entries;
    }

    private Map<String, YamlValue> ownEntries() throws CommandException {
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        for (NodeTuple entry : as(MappingNode.class, "a mapping, such as 'key: value'").getValue()) {
            SourceLine line = line(at.file(), entry.getKeyNode().getStartMark());
            String key = new YamlValue(entry.getKeyNode(), "a key", line).text();
            YamlValue earlier = entries.put(key, new YamlValue(entry.getValueNode(), "'" + key + "'", line));
            if (earlier != null)
                throw line.error("'" + key + "' is already in line " + earlier.at().line());
        }
        return entries;
    }

    /** Returns a mapping that may have only these keys, and those that begin with {@code x-}, which hold anchors. */
    YamlFields fields(List<String> keys) throws CommandException {
        Map<String, YamlValue> entries = entries();
        for (Map.Entry<String, YamlValue> each : entries.entrySet()) {
            if (keys.contains(each.getKey()) || each.getKey().startsWith("x-"))
                continue;
            // Without a blank after the colon, the key includes what was meant as its value.
            String key = each.getKey().split(":", 2)[0];
            throw each.getValue().at().error((key.equals(each.getKey()) ? "there is no key '%s' here"
                    : "the colon after '%s' needs a blank after it").formatted(key)
                    + NearestName.of(each.getKey(), keys).map(near -> " (did you mean '" + near + "'?)")
                            .orElse("")
                    + "; the keys are " + String.join(", ", keys));
        }
        return new YamlFields(this, entries);
    }

    private <N extends Node> N as(Class<N> type, String expected) throws CommandException {
        // Another tool would have replaced the value of a tag such as !vault.
        if (!node.getTag().startsWith(Tag.PREFIX) || node.getTag().equals(Tag.BINARY))
            throw error("has a tag, which is not supported; put a text that begins with ! in quotes");
        if (!type.isInstance(node))
            throw error("must be " + expected + (type == SequenceNode.class && node.getTag().equals(Tag.NULL)
                    ? "; an empty one is written []" : ""));
        return type.cast(node);
    }
}
