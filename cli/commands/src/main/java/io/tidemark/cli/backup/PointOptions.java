package io.tidemark.cli.backup;

import io.tidemark.cli.Converters;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.status.PointSelector;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that select a restore point. */
final class PointOptions {
    @Option(names = "--at", paramLabel = "TIME", converter = Converters.ToPosition.class, description = "The last point up to this time: "
            + "2026-01-31T12:00 (in UTC unless it ends with a zone), or how long ago (15m, 2h). Default: the newest point.")
    private @Nullable Position at;

    @Option(names = "--history", paramLabel = "ID", description = "Whose points, if several clusters have written to the backup: the part of a point's name before the hyphen.")
    private @Nullable String history;

    @Option(names = "--point", paramLabel = "NAME", description = "Exactly this point of 'tidemark backup list'.")
    private @Nullable String point;

    PointSelector selector(Function<String, ParameterException> usageError) {
        if ("".equals(point) || "".equals(history))
            throw usageError.apply("--point and --history must not be empty");
        if (point != null && (at != null || history != null))
            throw usageError.apply("--point names one point; leave out --at and --history");
        PointSelector.Builder selector = PointSelector.newBuilder()
                .setHistory(Objects.requireNonNullElse(history, ""))
                .setPoint(Objects.requireNonNullElse(point, ""));
        if (at instanceof Position.AtTime(long timeMs))
            selector.setAtMs(timeMs);
        else if (at != null)
            throw usageError.apply("--at needs a time, such as 2026-01-31T12:00 or 2h");
        return selector.build();
    }
}
