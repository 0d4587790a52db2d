package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.console.web.Href;
import io.tidemark.common.system.SystemClock;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** A search finds what the pages show, in their order, and its export has all of it. */
class SearchPageCases extends PageCases {
    private static final Pattern NUMBER = Pattern.compile("\"n\":(\\d+)");

    @Test
    void aReaderGetsTheNewestMatchesOfAllPartitionsAndExportsThemAll() throws Exception {
        cluster.createTopic("sought", 6);
        long startMs = SystemClock.INSTANCE.wallMs();
        try (Producer<String, String> producer = new KafkaProducer<>(cluster.settings(ConsoleCluster.ADMIN),
                new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 274; i++) {
                String json = "{\"n\":%d,\"city\":\"%s\"}".formatted(i, i % 2 == 0 ? "K\\u00f6ln" : "Bonn");
                var _ = producer.send(
                        new ProducerRecord<>("sought", i / 20 % 6, startMs + i, null,
                                i == 1 ? "no json" : json));
            }
        }
        List<Integer> newestFirst = IntStream.range(0, 137).mapToObj(each -> 2 * each).toList().reversed();
        cluster.addUser("sven");
        cluster.grant("sven", AclOperation.READ, ResourceType.TOPIC, "sought");

        browser.logIn("sven").open("records?topic=sought&text=K%C3%B6ln").reloadUntil("Covered")
                .await("50 records", "Export JSON");
        assertThat(numbers(browser.text())).isEqualTo(newestFirst.subList(0, 50));
        assertThat(numbers(download("sven", "Export JSON").body().replace("\\", "")))
                .containsExactlyInAnyOrderElementsOf(newestFirst);
        assertThat(download("sven", "CSV").headers().firstValue("Content-Disposition").orElseThrow())
                .endsWith("sought-incomplete.csv");
        assertThat(download(ConsoleCluster.NOBODY, "Export JSON").statusCode()).isEqualTo(403);
        assertThat(numbers(
                cluster.run("sven", "search", "sought", "--text", "Köln", "--newest-first", "--max", "50")
                        .out()))
                .isEqualTo(newestFirst.subList(0, 50));

        browser.open("records?topic=sought&field=city%3DK%C3%B6ln").await("50 records").click("Export JSON")
                .await("The export may lack matches", "Skipped offset 1 of partition 0");
        assertThat(download("sven", "Export the others").body().lines()).hasSize(137);
    }

    @Test
    void aLargeAvroValueIsListedDecodedAndFoundByItsDecimal() throws Exception {
        cluster.createTopic("priced", 1);
        cluster.register("priced-value", """
                {"type":"record","name":"R","fields":[
                  {"name":"price","type":{"type":"bytes","logicalType":"decimal","precision":9,"scale":2}},
                  {"name":"note","type":"string"}]}""");
        cluster.call(ConsoleCluster.ADMIN, "POST", "produce?topic=priced",
                Href.to("").with("key-format", "TEXT")
                        .with("value-format", "SCHEMA").with("headers", "content-type: application/avro")
                        .with("value", "{\"price\":12.5,\"note\":\"" + "x".repeat(20_000) + "\"}").query());

        browser.open("records?topic=priced&field=price%3D12.5&header=content-type%3Dapplication/avro")
                .await("1 record. Covered all 1", "{\"price\":\"12.50\",\"note\":\"xxx");
    }

    private HttpResponse<String> download(String user, String link) throws Exception {
        return cluster.call(user, "GET",
                browser.script("return [...document.links].find(each => each.text === '" + link + "').href"),
                "");
    }

    private static List<Integer> numbers(String text) {
        return NUMBER.matcher(text).results().map(each -> Integer.valueOf(each.group(1))).toList();
    }
}
