package io.tidemark.broker.metrics.request;

import io.tidemark.common.metrics.LatencyHistogram;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The requests of all connections of one shard, by kind. Owned by the shard. */
public final class RequestMeters {
    private static final int MAX_ID = Stream.of(ApiKeys.values()).mapToInt(key -> key.id).max().orElse(0);

    /** The counts of one kind of request. */
    private static final class Meter {
        private final LatencyHistogram times = new LatencyHistogram();
        private final Map<Errors, Long> errors = new EnumMap<>(Errors.class);
    }

    /**
     * The state of one kind of request.
     *
     * @param name Kafka's name of it
     * @param times from the arrival of a request until its response is sent
     * @param errors how often each error was in a response; Produce and Fetch have one for each partition
     */
    public record Requests(String name, LatencyHistogram times, Map<Errors, Long> errors) {}

    private final Map<String, Meter> byName = new TreeMap<>();
    private final @Nullable Meter[] byKey = new Meter[MAX_ID + 1];
    private @Nullable Meter followerFetches;

    /**
     * Counts a request.
     *
     * @param isOfFollower whether it is a fetch of a follower
     * @param response null if none is sent
     */
    public void add(ApiKeys key, boolean isOfFollower, long nanos, @Nullable ApiMessage response) {
        Meter meter = isOfFollower ? followerFetches : byKey[key.id];
        if (meter == null)
            meter = create(key, isOfFollower);
        meter.times.add(nanos);
        if (response != null)
            ResponseErrors.forEach(response, meter.errors);
    }

    private Meter create(ApiKeys key, boolean isOfFollower) {
        Meter created = new Meter();
        if (isOfFollower)
            followerFetches = created;
        else
            byKey[key.id] = created;
        byName.put(isOfFollower ? "FetchFollower" : key == ApiKeys.FETCH ? "FetchConsumer" : key.name,
                created);
        return created;
    }

    /** Returns a copy of the durations of one kind. */
    public LatencyHistogram times(ApiKeys key) {
        Meter meter = byKey[key.id];
        return meter == null ? new LatencyHistogram() : meter.times.copy();
    }

    /** Returns a copy of the state of all kinds that there were, for other threads. */
    public List<Requests> copy() {
        List<Requests> all = new ArrayList<>();
        byName.forEach((name, meter) -> all
                .add(new Requests(name, meter.times.copy(), new EnumMap<>(meter.errors))));
        return all;
    }
}
