package io.tidemark.cli.verify.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Draws a run as SVG. From top to bottom, over one time axis: a row for each kind of fault, the latency of writes on a
 * logarithmic scale, their throughput, and a row for each partition with the times when it could not be written to.
 */
final class TimelineChart {
    /** Partitions with the longest outages are drawn; there is no room for more. */
    static final int MAX_ROWS = 40;

    private static final double LEFT = 118;
    private static final double RIGHT = 14;
    private static final double ROW = 15;
    private static final double LATENCY_HEIGHT = 130;
    private static final double THROUGHPUT_HEIGHT = 90;
    private static final double GAP = 30;
    private static final double MIN_MARK = 1.5;
    private static final double MIN_MS = 0.1;

    private final RunTimeline run;
    private final ChartScale scale;
    private final double width;
    private final Markup svg = new Markup();

    /** The time axis; it is drawn first, so that it lies behind everything else. */
    private final Markup axis = new Markup();

    private double top;

    private TimelineChart(RunTimeline run, ChartScale scale, double width) {
        this.run = run;
        this.scale = scale;
        this.width = width;
    }

    /** Returns the chart as an SVG element of the given width. */
    static String draw(RunTimeline run, ChartScale scale, double width) {
        TimelineChart chart = new TimelineChart(run, scale, width);
        chart.faults();
        double charts = chart.top;
        chart.latency();
        chart.throughput();
        chart.outages();
        chart.timeAxis(charts);
        Markup whole = new Markup();
        whole.open("svg", "viewBox", String.format(Locale.ROOT, "0 0 %.0f %.0f", width, chart.top), "role",
                "img",
                "aria-label", "Faults, latency, throughput and outages over time");
        return whole.markup(chart.axis).markup(chart.svg).close("svg").toString();
    }

    private double x(double seconds) {
        return LEFT + (width - LEFT - RIGHT) * Math.min(seconds, scale.seconds()) / scale.seconds();
    }

    private void heading(String title) {
        top += GAP;
        svg.element("text", title, "x", 0, "y", top - 9, "class", "h");
    }

    private void label(String content, double y) {
        svg.element("text", content, "x", LEFT - 6, "y", y, "class", "l");
    }

    /** Draws a mark for a span of time, with a text that appears under the pointer. */
    private void span(double from, double to, double y, double height, String style, String about) {
        svg.open("rect", "x", x(from), "y", y, "width", Math.max(MIN_MARK, x(to) - x(from)), "height", height,
                "class", style).element("title", about).close("rect");
    }

    private void faults() {
        heading("Faults");
        Map<String, List<FaultSpan>> rows = new LinkedHashMap<>();
        run.faults().forEach(each -> rows.computeIfAbsent(each.kind(), _ -> new ArrayList<>()).add(each));
        if (rows.isEmpty())
            svg.element("text", "none", "x", LEFT, "y", top + 10, "class", "n");
        for (Map.Entry<String, List<FaultSpan>> row : rows.entrySet()) {
            label(row.getKey(), top + 11);
            for (FaultSpan each : row.getValue())
                span(each.fromSeconds(), each.toSeconds(), top + 2, ROW - 4, "f", about(each));
            top += ROW;
        }
        top += rows.isEmpty() ? ROW : 0;
    }

    private static String about(FaultSpan fault) {
        return String.format(Locale.ROOT, "%s: %.1f s to %.1f s", fault.detail(), fault.fromSeconds(),
                fault.toSeconds());
    }

    // ---- latency and throughput

    private void latency() {
        top += GAP;
        svg.open("text", "x", 0, "y", top - 9, "class", "h").text("Time to acknowledge a write, in ms: ")
                .element("tspan", "median", "class", "p50").text(", ")
                .element("tspan", "99th percentile", "class", "p99").text(", ")
                .element("tspan", "longest", "class", "max").close("text");
        double bottom = top + LATENCY_HEIGHT;
        shade(top, LATENCY_HEIGHT);
        for (double ms = 1; ms <= scale.maxMs(); ms *= 10)
            gridLine(latencyY(ms, bottom), String.format(Locale.ROOT, "%,.0f", ms));
        line(WritePoint::maxMs, bottom, "max");
        line(WritePoint::p99Ms, bottom, "p99");
        line(WritePoint::medianMs, bottom, "p50");
        top = bottom;
    }

    private double latencyY(double ms, double bottom) {
        double share = Math.log10(Math.max(MIN_MS, ms) / MIN_MS) / Math.log10(scale.maxMs() / MIN_MS);
        return bottom - LATENCY_HEIGHT * share;
    }

    /** Draws a line that is interrupted where nothing was acknowledged. */
    private void line(ToDoubleFunction<WritePoint> value, double bottom, String style) {
        StringBuilder path = new StringBuilder();
        boolean isOpen = false;
        for (int i = 0; i < run.points().size(); i++) {
            double ms = value.applyAsDouble(run.points().get(i));
            if (!Double.isNaN(ms))
                path.append(String.format(Locale.ROOT, "%s%.1f %.1f", isOpen ? "L" : "M", middle(i),
                        latencyY(ms, bottom)));
            isOpen = !Double.isNaN(ms);
        }
        svg.add("path", "d", path, "class", style);
    }

    private double middle(int point) {
        return x((point + 0.5) * run.pointSeconds());
    }

    private void throughput() {
        heading("Acknowledged records a second");
        double bottom = top + THROUGHPUT_HEIGHT;
        shade(top, THROUGHPUT_HEIGHT);
        for (double share : new double[] {0, 0.5, 1})
            gridLine(bottom - THROUGHPUT_HEIGHT * share,
                    String.format(Locale.ROOT, "%,.0f", scale.maxPerSecond() * share));
        for (int i = 0; i < run.points().size(); i++) {
            double perSecond = run.points().get(i).perSecond();
            double height = THROUGHPUT_HEIGHT * perSecond / scale.maxPerSecond();
            double from = i * (double) run.pointSeconds();
            svg.open("rect", "x", x(from), "y", bottom - height, "width",
                    Math.max(0.3, x(from + run.pointSeconds()) - x(from) - 0.4), "height", height, "class",
                    "t")
                    .element("title", String.format(Locale.ROOT, "%.0f s: %,.0f records/s", from, perSecond))
                    .close("rect");
        }
        top = bottom;
    }

    /** Shades the times with faults behind a chart. */
    private void shade(double y, double height) {
        for (FaultSpan each : run.faults())
            svg.add("rect", "x", x(each.fromSeconds()), "y", y, "width",
                    Math.max(MIN_MARK, x(each.toSeconds()) - x(each.fromSeconds())), "height", height,
                    "class", "s");
    }

    private void gridLine(double y, String label) {
        svg.add("line", "x1", LEFT, "x2", width - RIGHT, "y1", y, "y2", y, "class", "g");
        label(label, y + 4);
    }

    // ---- outages

    private void outages() {
        heading("Partitions that could not be written to");
        List<Map.Entry<String, List<PartitionOutages.Outage>>> rows = run.outages().entrySet().stream()
                .filter(each -> !each.getValue().isEmpty()).toList();
        if (rows.isEmpty()) {
            svg.element("text", "none", "x", LEFT, "y", top + 10, "class", "n");
            top += ROW;
        }
        for (Map.Entry<String, List<PartitionOutages.Outage>> row : rows.subList(0,
                Math.min(MAX_ROWS, rows.size()))) {
            label(shortened(row.getKey()), top + 11);
            for (PartitionOutages.Outage each : row.getValue())
                span(each.fromSeconds(), each.toSeconds(), top + 2, ROW - 4, "o",
                        String.format(Locale.ROOT, "%s: %.1f s from %.1f s on", row.getKey(), each.seconds(),
                                each.fromSeconds()));
            top += ROW;
        }
        if (rows.size() > MAX_ROWS) {
            svg.element("text", "and " + (rows.size() - MAX_ROWS) + " more", "x", LEFT, "y", top + 11,
                    "class", "n");
            top += ROW;
        }
    }

    private static String shortened(String name) {
        int most = 18;
        return name.length() <= most ? name : "…" + name.substring(name.length() - most + 1);
    }

    private void timeAxis(double from) {
        int step = scale.tickSeconds();
        for (int at = 0; at <= scale.seconds(); at += step) {
            axis.add("line", "x1", x(at), "x2", x(at), "y1", from + GAP, "y2", top + 4, "class", "g");
            axis.element("text", "%d:%02d".formatted(at / 60, at % 60), "x", x(at), "y", top + 17, "class",
                    "x");
        }
        top += 22;
    }
}
