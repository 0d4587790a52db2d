package io.tidemark.cli.perf;

import io.tidemark.cli.Converters;
import io.tidemark.cli.perf.LoadGenerator.Load;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of the commands that send records for a while. */
final class LoadOptions {
    private static final Duration DEFAULT_DURATION = Duration.ofSeconds(10);
    private static final Duration UNLIMITED = Duration.ofDays(3650);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--records", paramLabel = "N", description = "Stop after N records.")
    private @Nullable Long records;

    @Option(names = "--duration", paramLabel = "TIME", converter = Converters.ToDuration.class, description = "Stop after this time (default: 10s, without --records).")
    private @Nullable Duration duration;

    @Option(names = "--warm-up", paramLabel = "TIME", defaultValue = "2s", converter = Converters.ToDuration.class, description = "First send for this time without measuring (default: 2s).")
    private Duration warmUp;

    @Option(names = "--rate", paramLabel = "N", description = "Records per second, of all producers together.")
    private @Nullable Long rate;

    /** Checks the options. */
    void check() {
        if (records != null && records < 1)
            throw new ParameterException(spec.commandLine(), "--records must be at least 1");
        if (rate != null && rate < 1)
            throw new ParameterException(spec.commandLine(), "--rate must be at least 1");
    }

    /** The load that is measured, of all producers together. */
    Load measured(Pace defaultPace) {
        return new Load(records == null ? Long.MAX_VALUE : records,
                duration != null ? duration : records == null ? DEFAULT_DURATION : UNLIMITED,
                pace(defaultPace));
    }

    /** The load before the measurement, by which connections are made and code is compiled. */
    Load warmUp(Pace defaultPace) {
        return new Load(Long.MAX_VALUE, warmUp, pace(defaultPace));
    }

    private Pace pace(Pace defaultPace) {
        return rate == null ? defaultPace : Pace.perSecond(rate);
    }
}
