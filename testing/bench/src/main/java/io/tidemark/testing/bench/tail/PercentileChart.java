package io.tidemark.testing.bench.tail;

import io.tidemark.testing.bench.load.ResponseTimes;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Draws latencies by percentile as SVG. Both axes are logarithmic, so each further nine is equally wide. */
final class PercentileChart {
    /** @param label needs no escaping in XML */
    record Curve(String label, ResponseTimes times) {}

    private static final List<String> COLOURS = List.of("#0072b2", "#d55e00", "#009e73");
    private static final List<String> PERCENTILES = List.of("0", "90", "99", "99.9");
    private static final int NINES = PERCENTILES.size() - 1;
    private static final int POINTS = 60;
    private static final int LEFT = 80;
    private static final int RIGHT = 560;
    private static final int TOP = 20;
    private static final int BOTTOM = 300;

    private final StringBuilder shapes = new StringBuilder();
    /** The ends of the vertical axis, as powers of ten milliseconds. */
    private final int lowest;
    private final int highest;

    private PercentileChart(List<Curve> curves) {
        lowest = (int) Math.floor(curves.stream().mapToDouble(each -> power(each, 0)).min().orElseThrow());
        highest = 1 + (int) Math
                .floor(curves.stream().mapToDouble(each -> power(each, NINES)).max().orElseThrow());
    }

    /** Returns a document with up to three curves. */
    static String svg(List<Curve> curves) {
        PercentileChart chart = new PercentileChart(curves);
        chart.drawAxes();
        for (int i = 0; i < curves.size(); i++)
            chart.draw(curves.get(i), i);
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 720 350" font-family="sans-serif" font-size="14">
                <rect width="720" height="350" fill="white"/>
                %s</svg>
                """
                .formatted(chart.shapes);
    }

    private void drawAxes() {
        for (int power = lowest; power <= highest; power++) {
            line(LEFT + "," + y(power) + " " + RIGHT + "," + y(power), "#ddd", 1);
            text(LEFT - 8, y(power) + 5, "end", "black",
                    BigDecimal.ONE.scaleByPowerOfTen(power).toPlainString() + " ms");
        }
        for (int nines = 0; nines <= NINES; nines++) {
            line(x(nines) + "," + TOP + " " + x(nines) + "," + BOTTOM, "#ddd", 1);
            text(x(nines), BOTTOM + 20, "middle", "black", PERCENTILES.get(nines));
        }
        text((LEFT + RIGHT) / 2, BOTTOM + 40, "middle", "black", "percentile");
    }

    private void draw(Curve curve, int place) {
        line(IntStream.rangeClosed(0, POINTS).mapToDouble(point -> (double) point * NINES / POINTS)
                .mapToObj(nines -> x(nines) + "," + y(power(curve, nines))).collect(Collectors.joining(" ")),
                COLOURS.get(place), 2);
        text(RIGHT + 16, TOP + 10 + 22 * place, "start", COLOURS.get(place), curve.label());
    }

    /** Returns the logarithm of the latency at the percentile with this many nines. */
    private static double power(Curve curve, double nines) {
        return Math.log10(curve.times().percentileMs(100 * (1 - Math.pow(10, -nines))));
    }

    private static int x(double nines) {
        return LEFT + (int) Math.round(nines / NINES * (RIGHT - LEFT));
    }

    private int y(double power) {
        return BOTTOM - (int) Math.round((power - lowest) / (highest - lowest) * (BOTTOM - TOP));
    }

    private void line(String points, String colour, int width) {
        shapes.append(String.format(Locale.ROOT,
                "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"%d\"/>\n", points, colour,
                width));
    }

    private void text(int x, int y, String anchor, String colour, String text) {
        shapes.append(String.format(Locale.ROOT,
                "<text x=\"%d\" y=\"%d\" text-anchor=\"%s\" fill=\"%s\">%s</text>\n",
                x, y, anchor, colour, text));
    }
}
