package io.tidemark.broker.backup.store;

import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.text.Printable;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a restore point, {@code HISTORY-NUMBER}.
 *
 * @param history the line of points that one cluster has written; only its points share objects
 */
public record PointName(String history, long number) {
    static final String POINTS = "points/";

    private static final Pattern TEXT = Pattern.compile("([0-9a-f]{12})-(\\d{1,12})");
    private static final Pattern OBJECT = Pattern.compile(POINTS + "([0-9a-f]{12})/(\\d{12})");

    public static PointName of(RestorePoint point) {
        return new PointName(point.getHistory(), point.getNumber());
    }

    public static PointName of(PointIdentity point) {
        return new PointName(point.getHistory(), point.getNumber());
    }

    /** Returns the first point of a new history. */
    public static PointName first(Randomness randomness) {
        return new PointName(HexFormat.of().toHexDigits(randomness.nextLong(), 12), 1);
    }

    public static PointName parse(String text) throws IOException {
        return match(TEXT, text).orElseThrow(() -> new IOException(
                "'" + Printable.of(text, 100)
                        + "' is no name of a restore point: 'tidemark backup list' shows them."));
    }

    static Optional<PointName> ofObject(String name) {
        return match(OBJECT, name);
    }

    private static Optional<PointName> match(Pattern pattern, String text) {
        Matcher parts = pattern.matcher(text);
        return parts.matches() ? Optional.of(new PointName(parts.group(1), Long.parseLong(parts.group(2))))
                : Optional.empty();
    }

    /** Whether it has the form that {@link #parse} accepts. */
    boolean isWellFormed() {
        return TEXT.matcher(toString()).matches();
    }

    public PointName next() {
        return new PointName(history, number + 1);
    }

    public PointName previous() {
        return new PointName(history, number - 1);
    }

    public String objectName() {
        return String.format(Locale.ROOT, "%s%s/%012d", POINTS, history, number);
    }

    @Override
    public String toString() {
        return history + "-" + number;
    }
}
