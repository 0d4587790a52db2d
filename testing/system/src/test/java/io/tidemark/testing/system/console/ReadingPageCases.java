package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** How data is shown: JSON, times, case, settings and a phone's screen. */
class ReadingPageCases extends PageCases {
    @Test
    void jsonHasColoursAndFoldsAndStaysWhatItIs() throws Exception {
        String markup = '"' + HOSTILE.replace("\"", "\\\"") + '"';
        cluster.createTopic("coloured", 1);
        cluster.produce("coloured",
                "{\"id\":9007199254740993,\"in\":{%s:1.10,\"b\":[null,%1$s]}}".formatted(markup));

        browser.open("records?topic=coloured").await("1 record");
        assertThat(texts(".json-number")).isEqualTo("9007199254740993|1.10");
        browser.click("0").await("indented", "\"b\": [ null, " + markup + " ]");
        assertThat(texts(".json-name")).isEqualTo("\"id\"|\"in\"|" + markup + "|\"b\"");
        assertThat(texts(".json-string")).isEqualTo(markup);
        browser.click("2 items").await("\"b\": []").click("Fold all").await("9007199254740993, \"in\": {} }")
                .click("Unfold all").await("\"b\": [ null,");
    }

    @Test
    void deepAndHugeJsonIsShownWholeWithABoundedNumberOfElements() throws Exception {
        List<String> values = List.of("[\n".repeat(900) + "]\n".repeat(900),
                "[".repeat(50_000) + "]".repeat(50_000),
                "[\n" + "[\n1,2,3,4],".repeat(6_000) + "0]");
        cluster.createTopic("nested", 1);
        cluster.produce("nested", values.toArray(String[]::new));

        for (int offset = 0; offset < values.size(); offset++) {
            browser.open("record?topic=nested&offset=" + offset);
            assertThat(texts("pre")).isEqualTo(values.get(offset));
            assertThat(Integer.parseInt(browser.script("return document.querySelectorAll('pre *').length")))
                    .isLessThan(12_000);
        }
    }

    @Test
    void theChosenZoneAppliesToShownAndToTypedTimes() throws Exception {
        cluster.createTopic("zoned", 1);
        cluster.run(ConsoleCluster.ADMIN, "configs", "set", "--topic", "zoned", "retention.ms=-1");
        try (Producer<String, String> producer = new KafkaProducer<>(cluster.settings(ConsoleCluster.ADMIN),
                new StringSerializer(), new StringSerializer())) {
            for (String each : List.of("2025-07-01T10:00:00Z", "2025-07-01T12:00:00Z"))
                producer.send(new ProducerRecord<>("zoned", 0, Instant.parse(each).toEpochMilli(), null, "v"))
                        .get();
        }
        commit("zoned");
        browser.open("records?topic=zoned").await("2025-07-01 10:00:00 UTC");
        try {
            browser.fill("Time zone", "Europe/Berlin").await("2025-07-01 12:00:00 +02:00")
                    .fill("From", "2025-07-01 13:00").click("Search")
                    .await("Covered all 1 ", "14:00:00 +02:00")
                    .fill("From", "2025-10-26 02:30").click("Search").await("occurs twice in Europe/Berlin")
                    .open("group-reset?name=zoned").await("a time in Europe/Berlin")
                    .fill("Position", "2025-07-01 13:00").click("Preview").await("zoned-0 0 1 skips 1");
            assertThat(browser.open("changes").await("was created").text()).doesNotContain(" UTC");
        } finally {
            browser.script("document.cookie = 'tidemark-zone=Nowhere/Known'");
        }
        browser.open("records?topic=zoned").await("2025-07-01 10:00:00 UTC");
    }

    @Test
    void aSearchIgnoresCaseOnlyOnRequest() throws Exception {
        cluster.createTopic("cased", 1);
        cluster.produce("cased", "Große Äpfel", "other");

        browser.open("records?topic=cased").fill("Text", "GROSSE äpfel").click("Search").await("0 records")
                .click("Ignore case").click("Search").await("1 record. Covered all 2", "Große Äpfel");
        assertThat(cluster.run(ConsoleCluster.ADMIN, "search", "cased", "--text", "äPFEL", "--ignore-case")
                .out())
                .isEqualTo("0\t0\tnull\tGroße Äpfel\n");
    }

    @Test
    void settingsHaveUnitsAndAFilter() throws Exception {
        cluster.createTopic("set", 1);

        browser.open("topic-configs?name=set")
                .await("segment.bytes 1 GiB 1073741824", "scheduler.pause",
                        "confluent.value.schema.validation")
                .fill("Filter", "never")
                .until("the filter", () -> !browser.text().contains("segment.bytes"))
                .await("flush.ms never 9223372036854775807").open("broker-configs?q=log.retention.hours")
                .await("log.retention.hours 7 days 168");
    }

    @Test
    void aPhoneShowsLagKeyAndValueWithoutScrollingSideways() throws Exception {
        String name = "on-a-phone-with-a-name-that-is-rather-long";
        cluster.createTopic(name, 1);
        cluster.produce(name, "x".repeat(500));
        commit(name);

        browser.onNarrowScreen(() -> Map.of("groups?q=" + name, "Lag", "group?name=" + name, "Lag",
                "records?topic=" + name, "Key", "records?order=oldest&topic=" + name, "Value")
                .forEach((page,
                        label) -> assertThat(browser.open(page).await(name)
                                .script("""
                                        const { left, right } = document.querySelector('td[data-label=%s]').getBoundingClientRect();
                                        return 0 < left && left < right && right <= 390"""
                                        .formatted(label)))
                                .as(page).isEqualTo("true")));
    }

    /** Gives a topic a group of the same name, which has read nothing. */
    private void commit(String name) throws Exception {
        cluster.admin
                .alterConsumerGroupOffsets(name,
                        Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(0)))
                .all().get();
    }

    private String texts(String selector) {
        return browser.script(
                "return [...document.querySelectorAll('" + selector
                        + "')].map(each => each.textContent).join('|')");
    }
}
