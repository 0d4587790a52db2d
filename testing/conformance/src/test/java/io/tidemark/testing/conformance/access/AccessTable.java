package io.tidemark.testing.conformance.access;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The answers to each request, by principal. As text, a request is a line, and each of its answers an indented one that
 * begins with the principals that got it. The most frequent answer is that of all {@link #OTHERS}.
 */
final class AccessTable {
    private static final String INDENTATION = "    ";
    private static final String NAMES_END = ": ";
    private static final String OTHERS = "others";

    private final Map<String, Map<String, String>> answers = new LinkedHashMap<>();

    void add(String request, String principal, String answer) {
        answers.computeIfAbsent(request, _ -> new LinkedHashMap<>()).put(principal, answer);
    }

    /** Returns the answers to a request, by principal. */
    Map<String, String> of(String request) {
        return answers.getOrDefault(request, Map.of());
    }

    void forEach(BiConsumer<String, Map<String, String>> action) {
        answers.forEach(action);
    }

    static AccessTable parse(List<String> lines) {
        AccessTable table = new AccessTable();
        String request = "";
        for (String line : lines) {
            if (line.startsWith(INDENTATION))
                table.addLine(request, line.strip());
            else if (!line.isBlank() && !line.startsWith("#"))
                request = line;
        }
        return table;
    }

    private void addLine(String request, String line) {
        int end = line.indexOf(NAMES_END);
        String answer = line.substring(end + NAMES_END.length());
        List<String> names = List.of(line.substring(0, end).split(" "));
        // The line of the others is the last one.
        for (String each : names.equals(List.of(OTHERS)) ? TestPrincipals.ALL.keySet() : names) {
            if (!of(request).containsKey(each))
                add(request, each, answer);
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        answers.forEach((request, byPrincipal) -> {
            Map<String, List<String>> byAnswer = new TreeMap<>();
            byPrincipal
                    .forEach((principal, answer) -> byAnswer.computeIfAbsent(answer, _ -> new ArrayList<>())
                            .add(principal));
            text.append('\n').append(request).append('\n');
            byAnswer.entrySet().stream().sorted(Comparator.comparingInt(each -> each.getValue().size()))
                    .forEach(each -> text.append(INDENTATION)
                            .append(each.getValue().size() > byPrincipal.size() / 2 ? OTHERS
                                    : String.join(" ", each.getValue()))
                            .append(NAMES_END).append(each.getKey()).append('\n'));
        });
        return text.toString();
    }
}
