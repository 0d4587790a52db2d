package io.tidemark.testing.bench.scrape;

import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.LatencyProbe;
import io.tidemark.testing.bench.LatencyProbe.Trace;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/**
 * One client writes and reads all the time, in turns without and with scrapes. Only the half of the pairs of turns counts
 * in which other programs of the machine did least.
 */
final class ScrapedTurns {
    private static final double RECORDS_PER_S = 1_000;

    /** A turn without scrapes, and the next one with them. */
    private record Pair(int number, double otherLoad) {}

    private final Scraper scraper;
    private final OtherLoad others;

    private final int turnRecords;
    private final int recordsBetweenScrapes;

    /**
     * @param turnRecords the length of a turn; the client sends a record each millisecond
     * @param recordsBetweenScrapes a part of that
     */
    ScrapedTurns(Scraper scraper, OtherLoad others, int turnRecords, int recordsBetweenScrapes) {
        this.scraper = scraper;
        this.others = others;
        this.turnRecords = turnRecords;
        this.recordsBetweenScrapes = recordsBetweenScrapes;
    }

    /** @param prefix the begin of the names of the figures with scrapes */
    void measure(String servers, String topic, int turns, Figures figures, String prefix) throws Exception {
        double[] otherSeconds = new double[turns + 1];
        Trace trace;
        try (ExecutorService scraping = Executors.newSingleThreadExecutor()) {
            trace = LatencyProbe.trace(servers, topic, turns * turnRecords, number -> {
                if (number % recordsBetweenScrapes == 0)
                    scraping.execute(() -> onSecond(number, otherSeconds));
            });
        }
        otherSeconds[turns] = others.seconds();
        List<Pair> quiet = IntStream.range(0, turns / 2)
                .mapToObj(i -> new Pair(i, Math.max(otherSeconds[2 * i + 1] - otherSeconds[2 * i],
                        otherSeconds[2 * i + 2] - otherSeconds[2 * i + 1])))
                .sorted(Comparator.comparingDouble(Pair::otherLoad)).limit(Math.max(1, turns / 4)).toList();
        figures.put(prefix + "other_load", quiet.getLast().otherLoad * RECORDS_PER_S / turnRecords);
        for (int percentile : new int[] {50, 99}) {
            put(figures, prefix, "ack_p" + percentile + "_ms", trace.ackNanos(), quiet, percentile);
            put(figures, prefix, "end_to_end_p" + percentile + "_ms", trace.endToEndNanos(), quiet,
                    percentile);
        }
    }

    private void onSecond(int number, double[] otherSeconds) {
        int turn = number / turnRecords;
        try {
            if (number % turnRecords == 0)
                otherSeconds[turn] = others.seconds();
            if (turn % 2 == 1)
                scraper.scrape();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private void put(Figures figures, String prefix, String key, long[] nanos, List<Pair> pairs,
            int percentile) {
        double without = Figures.percentileMs(of(nanos, pairs, 0), percentile);
        double with = Figures.percentileMs(of(nanos, pairs, 1), percentile);
        figures.put(prefix + "not_" + key, without);
        figures.put(prefix + key, with);
        figures.put(prefix + key.replace("_ms", "_ratio"), with / without);
    }

    /** Returns the times of the first or the second turn of all pairs. */
    private long[] of(long[] nanos, List<Pair> pairs, int turn) {
        return pairs.stream().flatMapToLong(each -> Arrays.stream(nanos,
                (2 * each.number + turn) * turnRecords, (2 * each.number + turn + 1) * turnRecords))
                .toArray();
    }
}
