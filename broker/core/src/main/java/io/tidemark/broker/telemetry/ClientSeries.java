package io.tidemark.broker.telemetry;

import io.tidemark.broker.telemetry.PushedValue.SeriesKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** The current values of one client's metrics. Owned by the thread of the telemetry. */
final class ClientSeries {
    /** The maximum number of series of one client. */
    static final int MAX_SERIES = 1_000;

    /** After how many pushes without it a series is dropped, such as that of a topic that the client has left. */
    private static final int MISSED_PUSHES = 3;

    /** The value of a series. */
    static final class Value {
        final boolean isCounter;
        private double value;
        private long push;

        private Value(boolean isCounter) {
            this.isCounter = isCounter;
        }

        double get() {
            return value;
        }
    }

    private final Map<SeriesKey, Value> values = new HashMap<>();
    private long pushes;

    /**
     * Applies a push.
     *
     * @param maxSeries the maximum number of series afterwards, unless there are more already
     * @return how many values were dropped because of it
     */
    int apply(List<PushedValue> pushed, int maxSeries) {
        pushes++;
        int dropped = 0;
        for (PushedValue each : pushed) {
            Value value = values.get(each.key());
            if (value == null && values.size() >= Math.min(maxSeries, MAX_SERIES)) {
                dropped++;
                continue;
            }
            if (value == null) {
                value = new Value(each.isCounter());
                values.put(each.key(), value);
            }
            value.value = each.isDelta() ? value.value + each.value() : each.value();
            value.push = pushes;
        }
        values.values().removeIf(each -> pushes - each.push >= MISSED_PUSHES);
        return dropped;
    }

    int size() {
        return values.size();
    }

    void forEach(BiConsumer<SeriesKey, Value> sink) {
        values.forEach(sink);
    }
}
