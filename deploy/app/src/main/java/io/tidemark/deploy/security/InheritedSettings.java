package io.tidemark.deploy.security;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import io.tidemark.common.config.key.KeySharing;
import io.tidemark.common.config.key.ListenerKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that a further node takes from the files of the existing nodes: each value that more than half of them
 * have, unless it is {@linkplain KeySharing#OWN a node's own}.
 *
 * @param files the lines of each existing file
 */
record InheritedSettings(List<Map<String, String>> files) {
    /** These differ between a broker and a controller, and the command chooses them by the node's role. */
    private static final Pattern OF_ROLES = Pattern
            .compile("process\\.roles|listeners|initial\\.scram\\.credentials|controller\\.quorum\\..*");
    private static final String CONTROLLER = "CONTROLLER";

    static InheritedSettings read(List<Path> existing) throws CommandException {
        List<Map<String, String>> files = new ArrayList<>();
        for (Path each : existing)
            files.add(PropertiesFile.read(each));
        return new InheritedSettings(files);
    }

    /** Returns the text of a generated file with the inherited values, in place of its own lines or after them. */
    String applyTo(String generated) {
        Map<String, String> left = new TreeMap<>();
        keys().filter(key -> KeySharing.of(key) != KeySharing.OWN)
                .forEach(key -> usual(key).ifPresent(value -> left.put(key, value)));
        StringBuilder text = new StringBuilder();
        generated.lines().forEach(line -> {
            String value = left.remove(keyOf(line));
            text.append(value == null ? line + "\n" : PropertiesFile.text(Map.of(keyOf(line), value)));
        });
        return left.isEmpty() ? text.toString()
                : text + "\n# Copied from the files of the other nodes.\n" + PropertiesFile.text(left);
    }

    /** Returns what the operator should know about a generated file. Names no values, since they may be secret. */
    List<String> notes(String generated) {
        Map<String, String> own = generated.lines().filter(line -> line.contains("=")).collect(Collectors
                .toMap(InheritedSettings::keyOf, line -> line.substring(line.indexOf('=') + 1),
                        (_, last) -> last));
        List<String> copied = new ArrayList<>();
        List<String> disputed = new ArrayList<>();
        List<String> toReview = new ArrayList<>();
        keys().forEach(key -> {
            if (KeySharing.of(key) == KeySharing.OWN) {
                if (isUnusual(key, own))
                    toReview.add(key);
                return;
            }
            if (usual(key).filter(value -> !value.equals(own.get(key))).isPresent())
                copied.add(key);
            if (!isUnanimous(key))
                disputed.add(key);
        });
        if (!listenerNames(Stream.of(own)).containsAll(listenerNames(files.stream())))
            toReview.add(ListenerKeys.LISTENERS.name());
        return Stream.of(note("Copied from the other nodes' files", copied),
                note("The other nodes' files disagree, so only a value of most of them was copied; check",
                        disputed),
                note("Not copied, since each node has its own; compare with the other nodes", toReview))
                .flatMap(Optional::stream).toList();
    }

    /** Whether the new file lacks a key that others have, or differs from a value that several have in common. */
    private boolean isUnusual(String key, Map<String, String> own) {
        return !OF_ROLES.matcher(key).matches() && (!own.containsKey(key)
                || (files.size() > 1 && usual(key).filter(value -> !value.equals(own.get(key))).isPresent()));
    }

    private static Set<String> listenerNames(Stream<Map<String, String>> files) {
        return files
                .flatMap(each -> Stream.of(each.getOrDefault(ListenerKeys.LISTENERS.name(), "").split(",")))
                .map(each -> each.replaceFirst(":.*", "").strip())
                .filter(name -> !name.isEmpty() && !name.equals(CONTROLLER)).collect(Collectors.toSet());
    }

    private static Optional<String> note(String sentence, List<String> keys) {
        return keys.isEmpty() ? Optional.empty() : Optional.of(sentence + ": " + String.join(", ", keys));
    }

    private Stream<String> keys() {
        return files.stream().flatMap(each -> each.keySet().stream()).distinct().sorted();
    }

    /** Returns the value that more than half of the files have. */
    private Optional<String> usual(String key) {
        List<String> values = files.stream().flatMap(each -> Stream.ofNullable(each.get(key))).toList();
        return values.stream().filter(value -> Collections.frequency(values, value) > files.size() / 2)
                .findFirst();
    }

    private boolean isUnanimous(String key) {
        return files.stream().map(each -> Optional.ofNullable(each.get(key))).distinct().count() == 1;
    }

    private static String keyOf(String generatedLine) {
        return generatedLine.split("=", 2)[0];
    }
}
