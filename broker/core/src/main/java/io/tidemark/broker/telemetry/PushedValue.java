package io.tidemark.broker.telemetry;

import java.util.SortedMap;

/**
 * One value that a client has pushed.
 *
 * @param isDelta whether it is the difference to the value of the last push
 */
record PushedValue(SeriesKey key, boolean isCounter, boolean isDelta, double value) {
    /**
     * The name and the labels of a series, as Prometheus takes them.
     *
     * @param labels without those of the client
     */
    record SeriesKey(String name, SortedMap<String, String> labels) {}
}
