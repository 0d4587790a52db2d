package io.tidemark.broker.console.web;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.admin.registry.RestJson;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Series over time, which {@code charts.js} draws. */
public final class TimeChart implements View {
    private final String title;
    private final String unit;
    private final SortedSet<Long> timesMs = new TreeSet<>();
    private final Map<String, Map<Long, Double>> series = new LinkedHashMap<>();

    public TimeChart(String title, String unit) {
        this.title = title;
        this.unit = unit;
    }

    /** Adds to the value that a series has at a time; NaN leaves a gap. */
    public void add(String name, long atMs, double value) {
        timesMs.add(atMs);
        series.computeIfAbsent(name, _ -> new HashMap<>()).merge(atMs, value, Double::sum);
    }

    public String title() {
        return title;
    }

    public boolean hasLine() {
        return timesMs.size() > 1;
    }

    public String json() {
        ObjectNode chart = RestJson.object().put("unit", unit);
        timesMs.forEach(chart.putArray("times")::add);
        series.forEach((name, values) -> {
            ArrayNode points = chart.withObjectProperty("series").putArray(name);
            timesMs.stream().map(each -> values.getOrDefault(each, Double.NaN))
                    .forEach(value -> points.add(value.isNaN() ? null : Float.valueOf(value.floatValue())));
        });
        return chart.toString();
    }
}
