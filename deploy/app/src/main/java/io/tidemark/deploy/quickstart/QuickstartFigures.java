package io.tidemark.deploy.quickstart;

import java.util.Locale;

/** Formats the figures that the quickstart prints. */
final class QuickstartFigures {
    private static final double NANOS_PER_S = 1e9;
    private static final double NANOS_PER_MS = 1e6;

    private QuickstartFigures() {}

    /** {@code 1.9 s}. */
    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / NANOS_PER_S);
    }

    /** {@code 640 ms}. */
    static String millis(long nanos) {
        return String.format(Locale.ROOT, "%,.0f ms", nanos / NANOS_PER_MS);
    }
}
