package io.tidemark.broker.rest.call;

import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;

/** The metrics of records over HTTP. Safe on any thread. */
public final class RestMetrics implements MetricSource {
    /** What has happened to a record. */
    public enum RecordEvent {
        WRITTEN, WRITE_FAILED, READ, RECEIVED, ACCEPTED, RELEASED, REJECTED, RENEWED, RETURNED,
        RECEIPT_FAILED,
        /** Its write has failed since there is no room for its idempotency key. */
        KEY_REFUSED
    }

    private final Map<RecordEvent, LongAdder> records = new EnumMap<>(RecordEvent.class);
    private final AtomicInteger links = new AtomicInteger();
    private final AtomicLong retries = new AtomicLong();

    public RestMetrics() {
        for (RecordEvent each : RecordEvent.values())
            records.put(each, new LongAdder());
    }

    public void count(RecordEvent event, long count) {
        Objects.requireNonNull(records.get(event)).add(count);
    }

    public void countRetry() {
        retries.incrementAndGet();
    }

    /** Returns what a pool calls with the number of its open links. */
    public IntConsumer linksOfPool() {
        AtomicInteger reported = new AtomicInteger();
        return open -> links.addAndGet(open - reported.getAndSet(open));
    }

    @Override
    public void addTo(MetricPage page) {
        MetricFamily events = page.counter("tidemark_http_records_total",
                "Records over HTTP, by what has happened to them.", "event");
        records.forEach((event, count) -> events.add(count.sum(), event.name().toLowerCase(Locale.ROOT)));
        page.counter("tidemark_http_record_retries_total",
                "Requests to brokers that were repeated for HTTP clients.").add(retries.get());
        page.gauge("tidemark_http_record_links", "Connections to brokers on behalf of HTTP clients.")
                .add(links.get());
    }
}
