package io.tidemark.testing.model.search;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A path from the initial state to one that violates a property.
 *
 * @param report the violation, and then the numbered transitions, each with the parts of the state that it changes
 */
public record Counterexample(String report) {
    private static final Pattern STEP = Pattern.compile("^ ?\\d+\\. (.*)$", Pattern.MULTILINE);

    /** @param path the states, from the initial one on */
    static <S> Counterexample of(StateSpace<S> space, List<S> path, String violation) {
        StringBuilder report = new StringBuilder(violation).append("\n\n");
        List<String> before = List.of();
        for (int i = 0; i < path.size(); i++) {
            if (i > 0)
                report.append("%2d. %s\n".formatted(i, textOf(space, path.get(i - 1), path.get(i))));
            List<String> parts = space.describe(path.get(i));
            for (String part : parts) {
                if (!before.contains(part))
                    report.append("      ").append(part).append('\n');
            }
            before = parts;
        }
        return new Counterexample(report.toString());
    }

    private static <S> String textOf(StateSpace<S> space, S from, S to) {
        return space.transitions(from).stream().filter(each -> each.next().equals(to)).findFirst()
                .orElseThrow().text().get();
    }

    /** Returns the texts of the transitions in a report. */
    public static List<String> storyOf(String report) {
        return STEP.matcher(report).results().map(each -> each.group(1)).toList();
    }
}
