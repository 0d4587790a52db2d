package io.tidemark.testing.conformance;

import java.util.List;
import java.util.regex.Pattern;

/** A line of {@code differences.txt}: {@code scenario | path | reason}, with {@code *} for any text in the first two. */
record ListedDifference(String scenario, String path, String reason) {
    static List<ListedDifference> parse(List<String> lines) {
        return lines.stream().filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> {
            String[] parts = line.split("\\s*\\|\\s*", 3);
            if (parts.length < 3 || parts[2].isBlank())
                throw new IllegalArgumentException("Expected 'scenario | path | reason', got: " + line);
            return new ListedDifference(parts[0], parts[1], parts[2]);
        }).toList();
    }

    boolean covers(String scenarioName, ResponseDifference difference) {
        return matches(scenario, scenarioName) && matches(path, difference.path());
    }

    static boolean matches(String glob, String text) {
        return text.matches(Pattern.quote(glob).replace("*", "\\E.*\\Q"));
    }
}
