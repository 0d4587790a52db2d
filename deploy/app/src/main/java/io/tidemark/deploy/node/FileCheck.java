package io.tidemark.deploy.node;

import io.tidemark.common.admin.text.Table;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.config.key.Status;
import io.tidemark.common.text.Blanks;
import io.tidemark.common.text.Printable;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a node's file would do, key by key. All verdicts come from the loader's messages and the keys' definitions.
 *
 * @param valid whether a node accepts the file
 * @param changedDefaults the keys that the file leaves to a default which is not Kafka's
 */
record FileCheck(boolean valid, List<Line> keys, List<Default> changedDefaults, List<String> problems,
        List<String> warnings) {
    private static final int MAX_VALUE_CHARS = 60;
    private static final int MAX_MESSAGE_CHARS = 2000;
    /** Separates the words of a message, without the quotes and the full stop around a key. */
    private static final Pattern BETWEEN_WORDS = Pattern.compile("\\.?(?:[\\s\",:;=()]+|$)");

    /** @param value as in the file, with its placeholders; hidden unless the key is known to be no secret */
    record Line(String key, String value, String verdict) {}

    record Default(String key, String kafka, String tidemark) {}

    static FileCheck of(ConfigLoader.Checked file) {
        Set<String> names = file.entries().keySet();
        Set<String> refused = subjects(file.problems(), names);
        List<Line> lines = file.entries().entrySet().stream().map(entry -> {
            String name = entry.getKey();
            Optional<ConfigKey<?>> key = DynamicConfigKeys.BROKER.find(name);
            String verdict = refused.contains(name) || isUnusableStore(entry, file.problems()) ? "refused"
                    : file.ignored().contains(name) ? "ignored"
                            : key.map(ConfigKey::status).map(Status::label).orElse("passed on");
            return new Line(name,
                    key.filter(each -> !each.isSecret()).isPresent() ? entry.getValue() : Secret.HIDDEN,
                    verdict);
        }).toList();
        return new FileCheck(file.problems().isEmpty(), lines, changedDefaults(names), file.problems(),
                file.warnings());
    }

    /** Returns the first key of the file that each message names. */
    private static Set<String> subjects(List<String> messages, Set<String> names) {
        return messages.stream()
                .flatMap(each -> BETWEEN_WORDS.splitAsStream(each).filter(names::contains).limit(1))
                .collect(Collectors.toSet());
    }

    /** The problem of a key store or trust store names its file, and not its key. */
    private static boolean isUnusableStore(Map.Entry<String, String> line, List<String> problems) {
        String file = Blanks.strip(line.getValue());
        return line.getKey().endsWith("store.location") && !file.isEmpty()
                && problems.stream().anyMatch(each -> each.contains(" " + file));
    }

    private static List<Default> changedDefaults(Set<String> names) {
        return NodeKeys.names().stream().sorted().filter(name -> !names.contains(name))
                .flatMap(name -> NodeKeys.find(name).stream())
                .flatMap(key -> key.changedDefault().stream().map(
                        changed -> new Default(key.name(), changed.kafkaDefault(), key.describeDefault())))
                .toList();
    }

    void print(PrintWriter out) {
        Table table = new Table("KEY", "VERDICT", "VALUE");
        keys.forEach(each -> table.row(Printable.of(each.key()), each.verdict(),
                Printable.of(each.value(), MAX_VALUE_CHARS)));
        table.print(out, "");
        printSection(out, "Not set, with another default than Kafka's", changedDefaults.stream()
                .map(each -> "%s: %s (Kafka: %s)".formatted(each.key(), each.tidemark(), each.kafka()))
                .toList());
        printSection(out, "Warnings", warnings);
        printSection(out, "Problems", problems);
        out.printf("%nA node would %s this file.%n", valid ? "accept" : "refuse");
    }

    private static void printSection(PrintWriter out, String heading, List<String> lines) {
        if (!lines.isEmpty())
            out.printf("%n%s:%n", heading);
        lines.forEach(each -> out.println("  " + Printable.of(each, MAX_MESSAGE_CHARS)));
    }
}
