package io.tidemark.controller.decision.topic;

import java.util.NavigableSet;
import java.util.Optional;

/**
 * Validates the names of new topics. Metrics replace dots by underscores, so two names that differ only in these
 * collide there: the second topic is refused.
 */
final class TopicNameRules {
    /** With the partition number behind it, a name has to fit into a directory name. */
    static final int MAX_CHARS = 249;

    private TopicNameRules() {}

    /** Returns what is wrong with a name, in a sentence; empty if it is valid. */
    static Optional<String> problem(String name) {
        if (name.isEmpty())
            return Optional.of("A topic name must not be empty.");
        if (name.equals(".") || name.equals(".."))
            return Optional.of("A topic must not be named \"" + name + "\", which is reserved.");
        if (name.length() > MAX_CHARS)
            return Optional.of("A topic name may have " + MAX_CHARS + " characters, but this one has "
                    + name.length() + ".");
        if (!name.chars().allMatch(TopicNameRules::isLegal))
            return Optional.of(
                    "A topic name may contain only ASCII letters, digits, dots, underscores and hyphens.");
        return Optional.empty();
    }

    private static boolean isLegal(int each) {
        return (each >= 'a' && each <= 'z') || (each >= 'A' && each <= 'Z') || (each >= '0' && each <= '9')
                || isEither(each) || each == '-';
    }

    private static boolean isEither(int each) {
        return each == '.' || each == '_';
    }

    /** Returns a name that differs from this one only in dots and underscores. */
    static Optional<String> colliding(String name, NavigableSet<String> names) {
        return colliding("", name, names).filter(other -> !other.equals(name));
    }

    /** Tries both spellings at each place, as long as there is a name with that prefix. */
    private static Optional<String> colliding(String prefix, String rest, NavigableSet<String> names) {
        String next = names.ceiling(prefix);
        if (next == null || !next.startsWith(prefix))
            return Optional.empty();
        int at = firstOfEither(rest);
        String literal = prefix + rest.substring(0, at);
        if (at == rest.length())
            return names.contains(literal) ? Optional.of(literal) : Optional.empty();
        String after = rest.substring(at + 1);
        char other = rest.charAt(at) == '.' ? '_' : '.';
        return colliding(literal + other, after, names)
                .or(() -> colliding(literal + rest.charAt(at), after, names));
    }

    /** Returns the index of the first dot or underscore, or the length of the text. */
    private static int firstOfEither(String text) {
        int at = 0;
        while (at < text.length() && !isEither(text.charAt(at)))
            at++;
        return at;
    }
}
