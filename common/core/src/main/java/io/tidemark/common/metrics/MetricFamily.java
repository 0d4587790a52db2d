package io.tidemark.common.metrics;

/**
 * All values of one metric, each with other labels. It has the texts of the values, and refers to those of the labels:
 * a page of a million lines is small. Used by one thread.
 */
public final class MetricFamily {
    /** The maximum number of values; further ones are dropped and counted. */
    public static final int MAX_SERIES = 200_000;

    private final String name;
    private final String[] labelNames;
    private final LabelTexts labels;
    private final int maxSeries;

    /** The two lines before the values, and then the name, with which each line begins. */
    private final TextBuffer head = new TextBuffer();
    private final int nameBegin;

    private final SeriesTexts series;
    private long labelBytes;
    private long dropped;

    /** @param series has no values yet */
    MetricFamily(LabelTexts labels, SeriesTexts series, int maxSeries, String type, String name, String help,
            String... labelNames) {
        this.labels = labels;
        this.series = series;
        this.maxSeries = maxSeries;
        this.name = name;
        this.labelNames = labelNames;
        head.append("# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n");
        nameBegin = head.size();
        head.append(name);
    }

    /**
     * Adds a value.
     *
     * @param labelValues any text, one for each label. The caller must not change the array; several families may share
     *     it, which saves time if they get their values one after the other.
     */
    public void add(double value, String... labelValues) {
        int number = labels(labelValues);
        if (number != LabelTexts.NO_ROOM)
            series.add(number, value);
    }

    /** As {@link #add(double, String...)}; exact up to 2<sup>53</sup>. */
    public void add(long value, String... labelValues) {
        int number = labels(labelValues);
        if (number != LabelTexts.NO_ROOM)
            series.add(number, value);
    }

    /** Returns the number of the labels of the next value, or counts it as dropped. */
    private int labels(String[] values) {
        if (values.length != labelNames.length)
            throw new IllegalArgumentException(name + " has " + labelNames.length + " labels");
        int number = series.size() == maxSeries ? LabelTexts.NO_ROOM : labels.add(labelNames, values);
        if (number == LabelTexts.NO_ROOM)
            dropped++;
        else
            labelBytes += labels.end(number) - labels.begin(number);
        return number;
    }

    /** Returns how many values were dropped, since the family or the page was full. */
    long dropped() {
        return dropped;
    }

    /** Returns how many bytes all lines have. */
    long length() {
        return series.size() == 0 ? 0
                : nameBegin + (long) series.size() * (head.size() - nameBegin) + labelBytes
                        + series.bytesInUse();
    }

    int size() {
        return series.size();
    }

    /** Appends the line of a value; before the first one, also the family's help and type. */
    void appendLine(int index, TextBuffer out) {
        int number = series.labels(index);
        out.append(head.bytes(), index == 0 ? 0 : nameBegin, head.size())
                .append(labels.bytes(), labels.begin(number), labels.end(number))
                .append(series.bytes(), series.begin(index), series.end(index));
    }
}
