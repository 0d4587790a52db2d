package io.tidemark.cli;

/**
 * Whether stdin, stdout and stderr are terminals, as the launcher has determined: asking the JVM for its console would load
 * hundreds of classes.
 */
public final class Terminal {
    private static final String IN_PROPERTY = "tidemark.stdin.terminal";
    private static final String OUT_PROPERTY = "tidemark.stdout.terminal";
    private static final String ERR_PROPERTY = "tidemark.stderr.terminal";

    private Terminal() {}

    public static boolean isIn() {
        return Boolean.getBoolean(IN_PROPERTY);
    }

    public static boolean isOut() {
        return Boolean.getBoolean(OUT_PROPERTY);
    }

    public static boolean isErr() {
        return Boolean.getBoolean(ERR_PROPERTY);
    }
}
