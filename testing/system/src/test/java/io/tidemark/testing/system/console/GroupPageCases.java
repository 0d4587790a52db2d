package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.console.web.Href;
import io.tidemark.common.system.SystemClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupPageCases extends PageCases {
    private static final Duration POLL = Duration.ofMillis(100);

    @ParameterizedTest
    @ValueSource(strings = {"Classic", "Consumer"})
    void aGroupIsWatchedResetAndDeleted(String protocol) throws Exception {
        String group = protocol + HOSTILE;
        cluster.createTopic(protocol, 1);
        cluster.produce(protocol, "a", "b", "c");
        try (KafkaConsumer<String, String> member = new KafkaConsumer<>(
                settings(Map.of("group.id", group, "group.protocol", protocol, "auto.offset.reset",
                        "earliest", "enable.auto.commit", false)),
                new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of(protocol));
            browser.until("records", () -> !member.poll(POLL).isEmpty());
            member.commitSync(Map.of(new TopicPartition(protocol, 0), new OffsetAndMetadata(1)));

            browser.open(Href.topic(protocol)).click("Groups")
                    .reloadUntil(group + " " + protocol + " Stable 2").click(group)
                    .await("Members 1 Lag 2", "Trend steady", "join", "c" + HOSTILE);
            browser.click("Reset").await("Stop them first");
        }
        browser.open(Href.group(group)).await("Members 0", "left").click("Reset").fill("Position", "latest")
                .click("Preview").await("1 3 skips 2");
        cluster.produce(protocol, "after the preview");
        browser.confirm(group).click("Reset offsets").await("Reset 1 partition", protocol + " 0 3 4 1");

        browser.click("Delete").confirm(group).click("Delete group").await("Deleted").open(Href.group(group))
                .await("There is no group");
    }

    @Test
    void aTransactionMarkerIsNoLagAndAnOutdatedPreviewChangesNothing() throws Exception {
        cluster.createTopic("marked", 1);
        try (Producer<String, String> producer = new KafkaProducer<>(
                settings(Map.of("transactional.id", "marking")), new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("marked", 0,
                    SystemClock.INSTANCE.wallMs() - Duration.ofHours(5).toMillis(), null, "a")).get();
            producer.commitTransaction();
        }
        commit(0);
        browser.open(Href.group("marking")).await("Lag 2 Behind 5 h")
                .open("group-reset?name=marking&to=earliest");

        commit(1);
        browser.confirm("marking").click("Reset offsets").await("has moved on").open(Href.group("marking"))
                .await("marked 0 1 2 0");
        assertThat(cluster.run(ConsoleCluster.ADMIN, "groups", "list", "--lag", "--json").out())
                .containsPattern("\"marking\".*\"lag\":0,\"lagComplete\":true");
    }

    @Test
    void theGroupWithTheLargestLagComesFirstAndOnePartitionIsReset() throws Exception {
        cluster.createTopic("lagged", 2);
        cluster.produce("lagged", "a", "b", "c");
        for (var each : Map.of("lagging-a", 2, "lagging-b", 0).entrySet())
            cluster.admin.alterConsumerGroupOffsets(each.getKey(),
                    Map.of(new TopicPartition("lagged", 0), new OffsetAndMetadata(each.getValue()),
                            new TopicPartition("lagged", 1), new OffsetAndMetadata(0)))
                    .all().get();

        browser.open("groups?q=lagging").await("Behind lagging-a").click("Lag").await("Behind lagging-b")
                .click("lagging-b").click("Reset lagged-0").fill("Position", "latest").click("Preview")
                .await("skips 3").fill("Position", "1");
        assertThat(browser.text()).as("the preview of another position").doesNotContain("skips",
                "To confirm");
        browser.click("Preview")
                .await("lagged-0 0 1 skips 1").confirm("lagging-b").click("Reset offsets")
                .await("Reset 1 partition", "lagged 0 1 3 2");
        browser.open("group-reset?name=lagging-b&to=0&partition=1").await("Choose the topic")
                .open("group-reset?name=lagging-b&to=0&partition=2&topic=lagged").await("no partition 2");
    }

    @Test
    void aShareGroupsRecordIsInFlightThenADeadLetterThenSentBack() throws Exception {
        cluster.createTopic("jobs", 1);
        cluster.createTopic("dlq.jobs", 1);
        configure("--topic", "dlq.jobs", "errors.deadletterqueue.group.enable=true");
        configure("--group", "workers", "errors.deadletterqueue.topic.name=dlq.jobs",
                "share.auto.offset.reset=earliest", "share.record.lock.duration.ms=60000");
        cluster.produce("jobs", "poison");
        try (ShareConsumer<String, String> worker = new KafkaShareConsumer<>(
                settings(Map.of("group.id", "workers", "share.acknowledgement.mode", "explicit")),
                new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            var records = Stream.generate(() -> worker.poll(POLL)).filter(each -> !each.isEmpty()).findFirst()
                    .orElseThrow();
            browser.open("topic-groups?name=jobs").click("workers").await("Share group", "In flight 1",
                    "a member joined");
            records.forEach(each -> worker.acknowledge(each, AcknowledgeType.REJECT));
            worker.commitSync();
        }

        browser.click("Dead letters").reloadUntil("This would send 1 record").confirm("workers")
                .click("Redrive").await("Sent 1 record", "No other group or consumer gets them")
                .click("Look for more").await("No dead letters").open("records?topic=jobs&text=poison")
                .reloadUntil("1 record");
    }

    @Test
    void aStreamsGroupShowsItsMembers(@TempDir Path state) throws Exception {
        cluster.createTopic("streamed", 2);
        StreamsBuilder topology = new StreamsBuilder();
        topology.stream("streamed", Consumed.with(Serdes.String(), Serdes.String())).foreach((_, _) -> {});
        try (KafkaStreams application = new KafkaStreams(topology.build(),
                new StreamsConfig(settings(Map.of("application.id", "flowing", "client.id", "flow",
                        "group.protocol", "streams", "state.dir", state.toString()))))) {
            application.start();
            browser.open("groups?q=flowing").reloadUntil("flowing Streams").click("flowing")
                    .await("Streams group Stable Members 1", "a member joined");
        }
    }

    @Test
    void aRefusedCallOfAPageIsNoErrorInTheNodesLog() throws Exception {
        assertThat(cluster.call(ConsoleCluster.ADMIN, "GET", "group?name=", "").statusCode()).isEqualTo(400);
        assertThat(cluster.nodes.process(1).output()).doesNotContain("DescribeConsumerGroupsHandler");
    }

    private void configure(String... words) throws IOException {
        var ended = cluster.run(ConsoleCluster.ADMIN,
                Stream.concat(Stream.of("configs", "set"), Stream.of(words)).toArray(String[]::new));
        assertThat(ended.exitCode()).as("%s", ended).isZero();
    }

    private void commit(long offset) throws Exception {
        cluster.admin.alterConsumerGroupOffsets("marking",
                Map.of(new TopicPartition("marked", 0), new OffsetAndMetadata(offset))).all().get();
    }

    private Map<String, Object> settings(Map<String, Object> more) {
        Map<String, Object> settings = cluster.settings(ConsoleCluster.ADMIN);
        settings.put("client.id", "c" + HOSTILE);
        settings.putAll(more);
        return settings;
    }
}
