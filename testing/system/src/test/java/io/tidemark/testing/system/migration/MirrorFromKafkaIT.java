package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.system.migration.MirrorsPage.Section;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page through the halts of a mirror from one node of Kafka, and back to Kafka. */
class MirrorFromKafkaIT {
    private static final String STATUS = "mirror status old";

    @TempDir
    Path directory;

    private MirrorSide kafka;
    private MirrorSide ours;
    private MirrorsPage page;

    @BeforeEach
    void start() throws Exception {
        kafka = MirrorSide.kafka(directory.resolve("old"));
        ours = MirrorSide.tidemark(directory.resolve("new"), "");
        kafka.cluster().startAll();
        ours.cluster().startAll();
        Files.createFile(directory.resolve("kafka.properties"));
        Files.createFile(directory.resolve("tidemark.properties"));
        page = new MirrorsPage(directory, ours.cluster(), Map.of("kafka-1", kafka.cluster()));
    }

    @AfterEach
    void stop() {
        kafka.close();
        ours.close();
    }

    @Test
    void haltsLoseNothingAndKafkaGetsTheLaterRecordsBack() throws Exception {
        copyFromTheMiddleOfABatch();
        refuseMistakes();
        halt();
        remedy();
        readEarly();
        promoteAfterATransaction();
        goBack();
    }

    private void copyFromTheMiddleOfABatch() throws Exception {
        for (String topic : List.of("orders", "clicks", "invoices", "sessions"))
            kafka.create(topic, "a", "b");
        kafka.write("orders", "c", "d", "e");
        kafka.run("records delete orders --before 3 --yes");
        kafka.run("groups reset audit --topic orders --to 3");
        assertThat(ours.run("mirror create old --dry-run --from " + kafka.address()))
                .contains("4 topics, 1 group");
        assertThat(ours.run("mirror status")).isEqualTo("0 mirrors\n");

        page.repeatUntilGood(Section.CREATE);
        ours.await(STATUS, "old: copying, lag 0,", "orders 0 copying 5");
        ours.await("consume orders --until-end", "^d\ne\n");
        ours.assertHas("orders", "3:d", "4:e");
        assertThatThrownBy(() -> ours.write("orders", "early"))
                .hasCauseInstanceOf(PolicyViolationException.class);
    }

    private void refuseMistakes() throws Exception {
        Path own = Files.writeString(directory.resolve("own.properties"),
                "bootstrap.servers=" + ours.address());
        assertThat(ours.run(1, "mirror check --from " + kafka.address() + " --command-config " + own))
                .contains("credentials are not sent");
        assertThat(ours.run(2, STATUS + " --command-config " + own)).contains("--target-config");
        assertThat(ours.run(2, "mirror alter old --command-config " + own)).contains("--from");
        assertThat(ours.run(1, "mirror alter old --from " + ours.address())).contains("leads to");
        assertThat(ours.run(2, "mirror failover old --yes --topics *")).contains("not a regular expression");
        assertThat(ours.run(1, "mirror failover old --yes --topics=")).contains("--topics is empty");
        assertThat(ours.run(1, "mirror failover old --yes --topics order")).contains("No read-only topic");
        assertThat(ours.run(1, "mirror failover old")).contains("add --yes");
        assertThat(ours.run(1, "mirror promote old")).contains("add --yes");
        assertThat(ours.run(1, "mirror delete old --yes")).contains("4 read-only topics");
        assertThat(ours.run(1, "mirror status odl")).contains("There is no mirror");
        assertThat(kafka.run(1, STATUS)).contains("does not support mirrors");
        ours.run("mirror alter old --throttle 5MB");
        ours.await(STATUS, "old: copying", "topics '.\\*'.*ACLs and quotas; at most 5.00 MB/s");
    }

    private void halt() throws Exception {
        ours.run("mirror pause old");
        ours.await(STATUS, "old: paused, lag unknown", "clicks 0 paused");
        kafka.write("clicks", "lost");
        kafka.write("clicks", "late");
        kafka.run("records delete clicks --before 3 --yes");
        kafka.run("topics delete invoices sessions --yes");
        kafka.create("sessions", "x", "y", "z");
        ours.run("mirror resume old");

        ours.await(STATUS, "clicks 0 overtaken", "invoices 0 deleted", "sessions 0 recreated",
                "orders 0 copying");
        assertThat(ours.run(1, "mirror status --json"))
                .contains("\"state\":\"halted\",\"healthy\":false,\"lagRecords\":null");
        ours.await("cluster status", "degraded Mirror 'old' has halted in 3 partitions");
        assertThat(ours.run(1, "mirror promote old --yes --accept-findings --wait 0s"))
                .contains("clicks-0 is overtaken", "Nothing was promoted");
        assertThat(ours.run(1, "mirror resume old --yes")).contains("Nothing was discarded");
        assertThat(ours.run(1, "mirror resume old --discard")).contains("Nothing was discarded");
        for (String topic : List.of("clicks", "invoices", "sessions"))
            ours.assertHas(topic, "0:a", "1:b");
    }

    private void remedy() throws Exception {
        assertThat(page.run(Section.DISCARD)).containsPattern("clicks +0 +overtaken +0 to 1 +3");
        page.run(Section.KEEP_OR_COPY_ANEW);
        ours.await(STATUS, "clicks 0 copying 4", "sessions 0 copying 3", "invoices promoted");
        ours.write("invoices", "c");
        ours.assertHas("clicks", "3:late");
        ours.assertHas("invoices", "0:a", "1:b", "2:c");
        ours.assertHas("sessions", "0:x", "1:y", "2:z");
        assertThat(page.run(Section.VERIFY)).contains("3 of 3 partitions equal");
    }

    /** A group that already reads another topic here cannot get its offsets. */
    private void readEarly() {
        try (KafkaConsumer<String, String> early = new KafkaConsumer<>(
                Map.of("bootstrap.servers", ours.address(),
                        "group.id", "early", "auto.offset.reset", "earliest"),
                new StringDeserializer(), new StringDeserializer())) {
            early.subscribe(List.of("invoices"));
            assertThat(early.poll(Duration.ofMinutes(1))).isNotEmpty();
            kafka.run("groups reset early --topic orders --to 4");
            assertThat(ours.run(1, "mirror promote old --dry-run")).contains("Blocked: group 'early'");
        }
    }

    private void promoteAfterATransaction() throws Exception {
        try (KafkaProducer<String, String> open = kafka.begin("orders", "f")) {
            assertThat(ours.run(1, "mirror promote old --yes --accept-findings --wait 1s"))
                    .contains("Nothing was promoted");
            open.commitTransaction();
        }
        page.run(Section.PROMOTE);
        assertThat(directory.resolve("promoted.jsonl")).content()
                .contains("\"topic\":\"orders\",\"partition\":0,\"offset\":7");
        assertThat(ours.run(STATUS)).startsWith("old: promoted");
    }

    private void goBack() throws Exception {
        assertThat(ours.run("consume orders --group audit --max 1")).startsWith("d\n");
        page.run(Section.RETURN_GROUP);
        assertThat(kafka.run("consume orders --group audit --max 1")).startsWith("e\n");

        try (KafkaProducer<String, String> open = ours.begin("orders", "aborted")) {
            open.abortTransaction();
        }
        ours.write("orders", "g", "h");
        assertThat(ours.run("consume orders --group billing --isolation read_committed --max 5"))
                .startsWith("d\ne\nf\ng\nh\n");
        page.run(Section.RETURN_RECORDS);
        kafka.assertHas("orders", "3:d", "4:e", "5:f", "7:g", "8:h");
        assertThat(withoutOffsets(kafka)).isEqualTo(withoutOffsets(ours));
        kafka.write("orders", "i");
        assertThat(kafka.run("consume orders --group billing --max 1")).startsWith("i\n");

        ours.run("mirror delete old --yes");
        ours.await("mirror status", "^0 mirrors");
    }

    private static String withoutOffsets(MirrorSide side) {
        return side.run("consume orders --until-end --isolation read_committed --json")
                .replaceAll("\"offset\":\\d+", "");
    }
}
