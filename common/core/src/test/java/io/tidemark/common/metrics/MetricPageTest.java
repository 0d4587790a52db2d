package io.tidemark.common.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class MetricPageTest {
    private final MetricPage page = new MetricPage();

    /** Returns the text, whose length must be as announced. */
    private static String text(MetricPage page) {
        String text = page.toString();
        assertThat(page.length()).isEqualTo(text.getBytes(StandardCharsets.UTF_8).length);
        return text;
    }

    private String text() {
        return text(page);
    }

    @Test
    void writesFamiliesByNameWithTheValuesOfAllSources() {
        page.gauge("b", "How many.", "topic", "partition").add(1.5, "orders", "0");
        page.counter("a_total", "All of them.").add(3);
        page.gauge("b", "How many.", "topic", "partition").add(1e15, "orders", "1");
        page.gauge("unused", "Nothing.");

        assertThat(text()).isEqualTo("""
                # HELP a_total All of them.
                # TYPE a_total counter
                a_total 3
                # HELP b How many.
                # TYPE b gauge
                b{topic="orders",partition="0"} 1.5
                b{topic="orders",partition="1"} 1000000000000000
                """);
    }

    @Test
    void usersTextStaysTextInALabel() {
        page.gauge("lag", "Lag.", "group").add(0, "a\"} 1\nb \\ größe");

        assertThat(text()).endsWith("lag{group=\"a\\\"} 1\\nb \\\\ größe\"} 0\n");
    }

    @Test
    void writesValuesThatAreNotNumbersAsPrometheusReadsThem() {
        for (double each : new double[] {Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY})
            page.gauge("x", "X.").add(each);

        assertThat(text()).endsWith("x NaN\nx +Inf\nx -Inf\n");
    }

    @Test
    void refusesAValueWithoutItsLabels() {
        assertThatThrownBy(() -> page.gauge("x", "X.", "topic").add(1))
                .isInstanceOf(IllegalArgumentException.class).hasMessage("x has 1 labels");
    }

    @Test
    void aFullFamilyDropsFurtherValuesAndCountsThem() {
        MetricPage small = new MetricPage(20, 1_000_000);
        for (int i = 0; i < 23; i++)
            small.gauge("full", "Full.", "number").add(i, String.valueOf(i));
        small.gauge("other", "Other.").add(1);

        assertThat(text(small).lines().filter(line -> line.startsWith("full"))).hasSize(20)
                .contains("full{number=\"19\"} 19");
        assertThat(text(small)).endsWith("other 1\n");
        assertThat(small.dropped()).isEqualTo(3);
    }

    @Test
    void valuesWithFurtherLabelsAreDroppedWhenTheseTakeTooMuchMemory() {
        MetricPage small = new MetricPage(20, 100);
        String[] labels = {"x".repeat(100)};
        small.gauge("a", "A.", "text").add(1, labels);
        small.gauge("a", "A.", "text").add(2, "y");
        small.gauge("b", "B.").add(3);

        assertThat(text(small)).contains("\"} 1\n", "b 3\n").doesNotContain("y");
        assertThat(small.dropped()).isEqualTo(1);
    }

    @Test
    void familiesMayShareTheLabelsOfAValue() {
        String[] names = {"topic", "partition"};
        for (int i = 0; i < 3; i++) {
            String[] labels = {"orders", String.valueOf(i)};
            page.gauge("a", "A.", names).add(i, labels);
            page.gauge("b", "B.", names).add(i + 0.5, labels);
            page.gauge("c", "C.", "other", "names").add(i, labels);
        }

        assertThat(text()).contains("a{topic=\"orders\",partition=\"2\"} 2\n",
                "b{topic=\"orders\",partition=\"0\"} 0.5\n", "c{other=\"orders\",names=\"1\"} 1\n");
    }

    @Test
    void aPageInTheMemoryOfAnotherHasNothingOfIt() {
        for (int i = 0; i < 100; i++)
            page.gauge("old", "Old.", "number").add(i, String.valueOf(i));
        page.gauge("x", "Old.", "old").add(1, "old");
        MetricPage next = page.next();
        next.gauge("x", "New.", "a", "b").add(2, "3", "4");
        next.gauge("y", "New.").add(5);

        String expected = """
                # HELP x New.
                # TYPE x gauge
                x{a="3",b="4"} 2
                # HELP y New.
                # TYPE y gauge
                y 5
                """;
        assertThat(text(next)).isEqualTo(expected);
        assertThat(text(next.next())).isEmpty();
    }

    @Property
    void aNumberIsReadAsItWas(@ForAll double any, @ForAll long whole,
            @ForAll @IntRange(min = -100_000_000) int thousandths) {
        for (double each : new double[] {any, whole, thousandths / 1e3, thousandths / 1e6,
            thousandths * 1e3}) {
            MetricPage one = new MetricPage();
            one.gauge("x", "X.").add(each);
            String written = one.toString().lines().toList().getLast().substring("x ".length());
            assertThat(Double.parseDouble(written)).isEqualTo(each + 0.0);
        }
    }

    @Test
    void aLargeFamilyIsWrittenWhole() {
        for (int i = 0; i < 10_000; i++)
            page.gauge("large", "Large.", "number").add(i, String.valueOf(i));

        assertThat(text().lines().skip(2)).hasSize(10_000).first().isEqualTo("large{number=\"0\"} 0");
        assertThat(text()).endsWith("\nlarge{number=\"9999\"} 9999\n");
    }
}
