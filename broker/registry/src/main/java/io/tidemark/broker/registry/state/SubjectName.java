package io.tidemark.broker.registry.state;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A subject in its context, written {@code :.context:name}, or {@code name} in the default context.
 *
 * @param context begins with a dot
 * @param name empty for the context as a whole, which can have a config and a mode too
 */
public record SubjectName(String context, String name) implements Comparable<SubjectName> {

    public static final String DEFAULT_CONTEXT = ".";
    /** The default context as a whole. */
    public static final SubjectName DEFAULT = new SubjectName(DEFAULT_CONTEXT, "");
    /** The scope whose config and mode all contexts inherit. */
    public static final SubjectName GLOBAL = new SubjectName(".__GLOBAL", "");

    static final int MAX_CHARS = 1_000;

    private static final Set<String> RESERVED = Set.of("__GLOBAL", "__EMPTY", "*");

    public static SubjectName parse(String text) {
        return parse(text, DEFAULT_CONTEXT);
    }

    /** Parses a subject that is in the given context unless it names its own. */
    public static SubjectName parse(String text, String context) {
        if (!text.startsWith(":."))
            return new SubjectName(context, text);
        int end = text.indexOf(':', 1);
        return end < 0 ? new SubjectName(text.substring(1), "")
                : new SubjectName(text.substring(1, end), text.substring(end + 1));
    }

    public boolean isContext() {
        return name.isEmpty();
    }

    /** Returns the scope of its context. */
    public SubjectName wholeContext() {
        return new SubjectName(context, "");
    }

    /** Returns its name in a sentence. */
    public String describe() {
        return isContext() ? "context '" + context + "'" : "subject '" + this + "'";
    }

    /** Returns the scopes whose settings apply to this one, the nearest first. */
    public List<SubjectName> scopes() {
        return Stream.of(this, wholeContext(), GLOBAL).distinct().toList();
    }

    /** Checks a name before something is stored under it. */
    public void requireValid() {
        String text = toString();
        if (text.length() > MAX_CHARS)
            throw RegistryError.INVALID_SUBJECT
                    .exception("A subject may have at most " + MAX_CHARS + " characters.");
        if (RESERVED.contains(name) || name.startsWith(":*:") || !parse(text).equals(this)
                || text.chars().anyMatch(Character::isISOControl))
            throw RegistryError.INVALID_SUBJECT
                    .exception("The subject '" + text + "' is reserved, or has control characters.");
    }

    @Override
    public int compareTo(SubjectName other) {
        int order = context.compareTo(other.context);
        return order != 0 ? order : name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return context.equals(DEFAULT_CONTEXT) ? name : ":" + context + ":" + name;
    }
}
