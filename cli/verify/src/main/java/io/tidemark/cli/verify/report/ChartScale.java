package io.tidemark.cli.verify.report;

import java.util.List;

/**
 * The scales that the charts of a page share, so that two runs can be compared by eye.
 *
 * @param seconds the length of the longest run
 * @param maxMs the greatest latency that is drawn, a power of ten
 * @param maxPerSecond the greatest throughput that is drawn
 */
record ChartScale(double seconds, double maxMs, double maxPerSecond) {
    private static final double MIN_MAX_MS = 100;
    private static final int[] STEPS_SECONDS = {1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600,
        7_200,
        14_400};
    private static final int MAX_TICKS = 10;

    static ChartScale of(List<RunTimeline> runs) {
        double seconds = 1;
        double ms = MIN_MAX_MS;
        double perSecond = 1;
        for (RunTimeline run : runs) {
            seconds = Math.max(seconds, run.seconds());
            for (WritePoint each : run.points()) {
                ms = Double.isNaN(each.maxMs()) ? ms : Math.max(ms, each.maxMs());
                perSecond = Math.max(perSecond, each.perSecond());
            }
        }
        return new ChartScale(seconds, Math.pow(10, Math.ceil(Math.log10(ms))), roundUp(perSecond));
    }

    /** Returns the next number of the form 1, 2 or 5 times a power of ten. */
    private static double roundUp(double value) {
        double power = Math.pow(10, Math.floor(Math.log10(value)));
        for (int factor : new int[] {1, 2, 5}) {
            if (value <= factor * power)
                return factor * power;
        }
        return 10 * power;
    }

    /** The distance of two ticks of the time axis. */
    int tickSeconds() {
        for (int step : STEPS_SECONDS) {
            if (seconds / step <= MAX_TICKS)
                return step;
        }
        return STEPS_SECONDS[STEPS_SECONDS.length - 1];
    }
}
