package io.tidemark.cli.kafka.perf;

import io.tidemark.cli.perf.Throughput;
import io.tidemark.common.port.Clock;
import java.text.DateFormat;
import java.util.Collection;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Counts records and the time spent in rebalances, and formats the lines of {@code kafka-consumer-perf-test.sh}. Owned
 * by the thread that polls.
 */
final class ConsumerReport implements ConsumerRebalanceListener {
    private static final String COLUMNS = "data.consumed.in.MB, MB.sec, data.consumed.in.nMsg, nMsg.sec, "
            + "rebalance.time.ms, fetch.time.ms, fetch.MB.sec, fetch.nMsg.sec";
    static final String SUMMARY_HEADER = "start.time, end.time, " + COLUMNS;
    static final String PROGRESS_HEADER = "time, threadId, " + COLUMNS;

    private final Clock clock;
    private final DateFormat dates;
    private final long startWallMs;
    private final long startNanos;
    private long records;
    private long bytes;
    private boolean isRebalancing = true;
    private long rebalanceStartNanos;
    private long rebalanceNanos;
    private Throughput reported = Throughput.NONE;
    private long reportedRebalanceNanos;

    ConsumerReport(Clock clock, DateFormat dates) {
        this.clock = clock;
        this.dates = dates;
        startWallMs = clock.wallMs();
        startNanos = clock.monotonicNanos();
        rebalanceStartNanos = startNanos;
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        isRebalancing = true;
        rebalanceStartNanos = clock.monotonicNanos();
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        if (isRebalancing)
            rebalanceNanos += clock.monotonicNanos() - rebalanceStartNanos;
        isRebalancing = false;
    }

    void add(ConsumerRecord<?, ?> record) {
        records++;
        bytes += Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
    }

    Throughput total() {
        return new Throughput(records, bytes, clock.monotonicNanos() - startNanos);
    }

    long nanosSinceProgress() {
        return total().since(reported).elapsedNanos();
    }

    /** Returns a line with the totals, and the rates since the previous one. */
    String nextProgress() {
        Throughput total = total();
        String figures = figures(total.since(reported), rebalanceNanos - reportedRebalanceNanos);
        reported = total;
        reportedRebalanceNanos = rebalanceNanos;
        return dates.format(clock.wallMs()) + ", 0, " + figures;
    }

    String summary() {
        return dates.format(startWallMs) + ", " + dates.format(clock.wallMs()) + ", "
                + figures(total(), rebalanceNanos);
    }

    private String figures(Throughput period, long rebalancingNanos) {
        Throughput fetching = new Throughput(period.records(), period.bytes(),
                Math.max(0, period.elapsedNanos() - rebalancingNanos));
        return String.format(Locale.ROOT, "%.4f, %.4f, %d, %.4f, %d, %d, %.4f, %.4f", total().mebibytes(),
                period.mebibytesPerSecond(), records, period.recordsPerSecond(),
                TimeUnit.NANOSECONDS.toMillis(rebalancingNanos),
                TimeUnit.NANOSECONDS.toMillis(fetching.elapsedNanos()), fetching.mebibytesPerSecond(),
                fetching.recordsPerSecond());
    }
}
