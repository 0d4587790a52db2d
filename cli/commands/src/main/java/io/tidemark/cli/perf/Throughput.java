package io.tidemark.cli.perf;

import io.tidemark.common.admin.text.ConsoleText;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** How much passed in a time; bytes are those of keys and values. A megabyte is a million bytes. */
public record Throughput(long records, long bytes, long elapsedNanos) {
    public static final Throughput NONE = new Throughput(0, 0, 0);

    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final double BYTES_PER_MEGABYTE = 1e6;

    public Throughput since(Throughput earlier) {
        return new Throughput(records - earlier.records, bytes - earlier.bytes,
                elapsedNanos - earlier.elapsedNanos);
    }

    double seconds() {
        return elapsedNanos / NANOS_PER_SECOND;
    }

    public double recordsPerSecond() {
        return elapsedNanos <= 0 ? 0 : records / seconds();
    }

    double megabytesPerSecond() {
        return elapsedNanos <= 0 ? 0 : bytes / seconds() / BYTES_PER_MEGABYTE;
    }

    /** The unit that Kafka's tools call MB. */
    public double mebibytes() {
        return (double) bytes / (1 << 20);
    }

    public double mebibytesPerSecond() {
        return elapsedNanos <= 0 ? 0 : mebibytes() / seconds();
    }

    /** Such as "1,200 records/s, 1.20 MB/s". */
    String rates() {
        return String.format(Locale.ROOT,
                megabytesPerSecond() < 10 ? "%,d records/s, %.2f MB/s" : "%,d records/s, %,.0f MB/s",
                Math.round(recordsPerSecond()),
                megabytesPerSecond());
    }

    /** Such as "12,000 records in 10.0 s: 1,200 records/s, 1.20 MB/s". */
    @Override
    public String toString() {
        return ConsoleText.count(records, "record") + String.format(Locale.ROOT, " in %.1f s: ", seconds())
                + rates();
    }

    Record json() {
        record Rates(long records, long bytes, long elapsedMs, long recordsPerSecond,
                double megabytesPerSecond) {}
        return new Rates(records, bytes, TimeUnit.NANOSECONDS.toMillis(elapsedNanos),
                Math.round(recordsPerSecond()), Math.round(megabytesPerSecond() * 1_000) / 1_000.0);
    }
}
