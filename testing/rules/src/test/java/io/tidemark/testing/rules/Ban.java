package io.tidemark.testing.rules;

import java.util.Map;
import java.util.Set;

/**
 * A call or construction that only the listed files may use.
 *
 * @param what the banned thing, for the message
 * @param because the reason
 * @param calls methods, as {@code Class.method}; {@code Class.*} stands for all methods
 * @param constructors classes that must not be constructed
 * @param allowed the exempt paths below {@code io/tidemark}, each with its reason
 */
record Ban(String what, String because, Set<String> calls, Set<String> constructors,
        Map<String, String> allowed) {
    Ban(String what, String because, Set<String> calls, Set<String> constructors) {
        this(what, because, calls, constructors, Map.of());
    }

    /** Whether the ban applies to a file. */
    boolean holdsFor(SourceFile file) {
        return allowed.keySet().stream().noneMatch(path -> file.path().contains("io/tidemark/" + path));
    }

    boolean bansCall(String className, String method) {
        return calls.contains(className + "." + method) || calls.contains(className + ".*");
    }

    boolean bansConstructor(String className) {
        return constructors.contains(className);
    }
}
