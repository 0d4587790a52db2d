package io.tidemark.broker.console.groups;

import io.tidemark.broker.console.web.TimeChart;
import io.tidemark.common.admin.groups.TotalLag;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A group's lag by the second of each reload of its page, which passes them on in its URL. */
public record LagTrend(NavigableMap<Long, Long> lags) {
    private static final int MAX_SAMPLES = 90;
    private static final Pattern SAMPLE = Pattern.compile("(\\d{1,12})-(\\d{1,18})");

    static LagTrend parse(String text) {
        return new LagTrend(SAMPLE.matcher(text).results().limit(MAX_SAMPLES)
                .collect(Collectors.toMap(each -> Long.valueOf(each.group(1)),
                        each -> Long.valueOf(each.group(2)), Long::max, TreeMap::new)));
    }

    LagTrend plus(long nowMs, TotalLag lag) {
        NavigableMap<Long, Long> more = new TreeMap<>(lags);
        if (lag.lagComplete())
            more.put(TimeUnit.MILLISECONDS.toSeconds(nowMs), lag.lag());
        if (more.size() > MAX_SAMPLES)
            more.pollFirstEntry();
        return new LagTrend(more);
    }

    public String encode() {
        return lags.entrySet().stream().map(each -> each.getKey() + "-" + each.getValue())
                .collect(Collectors.joining("."));
    }

    /** Returns the change from the first sample to the last. */
    public String text() {
        if (lags.size() < 2)
            return "measuring";
        long change = lags.sequencedValues().getLast() - lags.sequencedValues().getFirst();
        return change == 0 ? "steady" : String.format(Locale.ROOT, "%+,.1f/s",
                change / (double) (lags.lastKey() - lags.firstKey()));
    }

    public TimeChart chart() {
        TimeChart chart = new TimeChart("Lag while this page is open", "");
        lags.forEach((second, lag) -> chart.add("Lag", TimeUnit.SECONDS.toMillis(second), lag.doubleValue()));
        return chart;
    }
}
