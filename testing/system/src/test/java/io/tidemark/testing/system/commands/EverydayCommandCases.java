package io.tidemark.testing.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.system.SystemClock;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Searches, transactions, moves and profiles, on three nodes with a remote storage. */
@Timeout(180)
public abstract class EverydayCommandCases {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home"), "bin", "tidemark");

    private static ServerCluster cluster;

    @BeforeAll
    static void useCluster(ServerCluster shared) {
        cluster = shared;
    }

    @Test
    void consumeEndsBeforeAnOffsetOrATimeAndPrintsHeaders() throws Exception {
        output("topics create timed --partitions 1");
        long startMs = SystemClock.INSTANCE.wallMs();
        List<Header> headers = List.of(new RecordHeader("a", new byte[] {'1'}),
                new RecordHeader("empty", new byte[0]), new RecordHeader("none", null));
        try (Producer<String, String> producer = producer("acks", "all")) {
            for (int i = 0; i < 4; i++)
                producer.send(new ProducerRecord<>("timed", 0, startMs + i, "k", "v" + i, headers)).get();
        }

        assertThat(output("consume timed --from 1 --until 3")).isEqualTo("v1\nv2\n");
        assertThat(output("consume timed --headers --keys --until @" + (startMs + 1)))
                .isEqualTo("a=1,empty=,none\tk\tv0\n");
        for (String command : List.of("consume timed", "search timed --key k"))
            assertThat(run(command + " --from 1m --until 1h").err()).contains("ends before it begins");
        assertThat(output("consume timed --until 0")).isEmpty();
        assertThat(output("topics describe timed --json"))
                .contains("\"startOffset\":0,\"endOffset\":4,\"localBytes\":");
    }

    @Test
    void anAbortedTransactionFencesItsProducerAndIsNotFound() throws Exception {
        output("topics create payments --partitions 1");
        try (Producer<String, String> producer = producer("transactional.id", "till")) {
            producer.initTransactions();
            assertThat(run("transactions abort till --yes").err()).contains("Nothing was aborted");
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("payments", "k", "v")).get();

            assertThat(run("transactions abort till").err()).contains("add --yes");
            assertThat(output("transactions list")).containsPattern("till +Ongoing");
            assertThat(output("transactions list --open-for 1h --json")).isEmpty();
            assertThat(output("transactions describe till --json")).contains("\"topic\":\"payments\"");
            assertThat(run("search payments --key k").err()).contains("before an open transaction");
            assertThat(run("consume payments --until-end").err()).contains("An open transaction hides");
            output("transactions abort till --yes");
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
        }

        InProcessCommand.await(cluster,
                ended -> ended.err().contains("Found 0 records. Covered all 2 offsets"), "search", "payments",
                "--key", "k");
        assertThat(output("consume payments --until-end")).isEmpty();
        assertThat(output("consume payments --until-end --isolation read_uncommitted")).isEqualTo("v\n");
        assertThat(output("search payments --key k --isolation read_uncommitted")).isEqualTo("0\t0\tk\tv\n");
    }

    @Test
    void aSearchReadsRemoteSegmentsInBothDirections() throws Exception {
        output("topics create tiered --partitions 1 --config remote.storage.enable=true --config segment.bytes=1048576 --config local.retention.bytes=1");
        try (Producer<String, String> producer = producer("acks", "all")) {
            for (int i = 0; i < 35; i++)
                producer.send(
                        new ProducerRecord<>("tiered", "k" + i % 17, i % 17 == 0 ? "v" : "x".repeat(100_000)))
                        .get();
        }
        InProcessCommand.await(cluster, ended -> ended.out().matches("(?s).*\"localBytes\":\\d{1,6},.*"),
                "topics", "describe", "tiered", "--json");

        assertThat(output("topics describe tiered --json")).contains("\"startOffset\":0,", "remoteBytes");
        assertThat(output("search tiered --key k0").lines()).containsExactly("0\t0\tk0\tv", "0\t17\tk0\tv",
                "0\t34\tk0\tv");
        assertThat(output("search tiered --key k0 --newest-first --max 2").lines())
                .containsExactly("0\t34\tk0\tv", "0\t17\tk0\tv");
    }

    @Test
    void aMalformedFilterIsAUsageError() {
        for (String filter : List.of("--field id", "--key zz --hex", "--text 00ff --hex",
                "--key x --key-format int32", "--key 00 --hex --key-format int32"))
            assertThat(run("search any " + filter).exitCode()).as(filter).isEqualTo(2);
    }

    @Test
    void aSearchOfSeveralTopicsNamesWhatItCouldNotSearch() throws Exception {
        for (String topic : List.of("crm.a", "crm.b", "crm.gone", "crm.open"))
            output("topics create " + topic + " --partitions 1");
        try (Producer<String, String> producer = producer("transactional.id", "crm")) {
            producer.initTransactions();
            producer.beginTransaction();
            for (String topic : List.of("crm.a", "crm.b", "crm.gone", "crm.open"))
                producer.send(new ProducerRecord<>(topic, "ann", "{}")).get();
            output("topics delete crm.gone --yes");

            String whole = "search --topics crm\\.[ab] --key ann --isolation read_uncommitted";
            assertThat(output(whole).lines()).containsExactly("crm.a\t0\t0\tann\t{}", "crm.b\t0\t0\tann\t{}");
            assertThat(output(whole + " --max 1 --json")).startsWith("{\"topic\":\"crm.a\",\"partition\":0,")
                    .hasLineCount(1);
            Command.Ended partial = run("search --topics crm.(gone|open) --key ann");
            assertThat(partial.exitCode()).isOne();
            assertThat(partial.err()).contains("incomplete", "crm.gone: a deleted topic",
                    "crm.open: The range ends before an open transaction").doesNotContain("Found 0");
            producer.abortTransaction();
        }
        assertThat(run("search --topics crm* --key ann").err()).contains("Searched nothing");
        for (String wrong : List.of("crm.a --topics crm.a", "--topics *", "--topics a --partition 0", "-i"))
            assertThat(run("search --key ann " + wrong).exitCode()).as(wrong).isEqualTo(2);
    }

    @Test
    void aSearchCountsWhatItSkipsInEachPartitionAndFailsEvenAtItsMax() throws Exception {
        output("topics create mixed --partitions 2");
        try (Producer<String, String> producer = producer("acks", "all")) {
            for (int i = 0; i < 14; i++)
                producer.send(
                        new ProducerRecord<>("mixed", 0, "k", i % 2 == 0 ? "text" : "{\"id\":" + i + "}"))
                        .get();
        }

        Command.Ended search = run("search mixed --field id=13 --max 1");

        assertThat(search.exitCode()).isOne();
        assertThat(search.err()).contains("Found 1 record", "Skipped further offsets",
                "partition 0: offsets 0 to 13, except 7 skipped\n", "partition 1: no offsets\n");
    }

    @Test
    void aGroupBelowTheLogStartIsAsFarBehindAsTheOldestRecordThatIsLeft() throws Exception {
        output("topics create trimmed --partitions 1");
        try (Producer<String, String> producer = producer("acks", "all")) {
            for (int hours : List.of(9, 5))
                producer.send(new ProducerRecord<>("trimmed", 0,
                        SystemClock.INSTANCE.wallMs() - Duration.ofHours(hours).toMillis(), "k", "v")).get();
        }
        output("groups reset late --topic trimmed --to earliest");
        output("records delete trimmed --before 1 --yes");

        InProcessCommand.await(cluster, ended -> ended.out().matches("(?s).*late .* 2 +5h.*"), "groups",
                "list", "--lag");
    }

    @Test
    void aMoveKeepsTheNumberOfReplicasUnlessTold() {
        output("topics create moved --partitions 1 --replicas 2");

        assertThat(run("reassign move moved-0 --to 3").err()).contains("--change-replicas");
        assertThat(run("reassign move moved-1 --to 3,1").err()).contains("There is no partition");
        output("reassign move moved-0 --to 3,1,2 --change-replicas");
        assertThat(output("reassign move moved-0 --to 3,1,2")).contains("Nothing has to move");
    }

    @Test
    void aProfileSelectsItsClusterAndNeverAnother(@TempDir Path home) throws Exception {
        Command tidemark = Command.in(home, LAUNCHER.toString())
                .withEnvironment(Map.of("XDG_CONFIG_HOME", home.toString()));
        tidemark.with("profiles", "add", "prod", "-b", cluster.bootstrapServers()).output();
        Command list = tidemark.with("brokers", "list");
        Duration patience = Duration.ofMinutes(1);

        assertThat(PosixFilePermissions
                .toString(Files.getPosixFilePermissions(home.resolve("tidemark/profiles/prod.properties"))))
                .isEqualTo("rw-------");
        assertThat(list.withEnvironment(Map.of("TIDEMARK_PROFILE", "prod")).output())
                .contains(":" + cluster.clientAddress(1).getPort());
        assertThat(list.with("--profile", "prod", "-b", "127.0.0.1:1").run(patience).err())
                .contains("its own servers");
        assertThat(
                list.withEnvironment(Map.of("TIDEMARK_PROFILE", "prod", "TIDEMARK_BOOTSTRAP", "127.0.0.1:1"))
                        .run(patience).err())
                .contains("unclear");
        assertThat(tidemark.with("profiles", "list").output()).contains("1 profile");
        tidemark.with("profiles", "remove", "prod").output();
        assertThat(list.with("--profile", "prod").run(patience).err()).contains("There is no profile");
    }

    @Test
    void anArgumentIsNeverTheNameOfAFileOfArguments(@TempDir Path directory) throws Exception {
        String key = "@" + Files.writeString(directory.resolve("ann"), "other");
        output("topics create handles --partitions 1");
        try (Producer<String, String> producer = producer("acks", "all")) {
            producer.send(new ProducerRecord<>("handles", key, "v")).get();
        }

        assertThat(output("search handles --key " + key)).contains(key);
        assertThat(
                shell("\"${0%/*}/kafka-topics.sh\" --bootstrap-server \"$TIDEMARK_BOOTSTRAP\" --list " + key)
                        .err())
                .contains(key);
    }

    @Test
    void anArgumentThatTheLocaleCannotReadIsRefused() throws Exception {
        // On macOS the JVM reads its arguments as UTF-8 in any locale.
        if (!OS.MAC.isCurrentOs())
            assertThat(shell("LC_ALL=C \"$0\" search names --key $'Zo\\303\\253'").err())
                    .contains("LC_ALL=C.UTF-8");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /dev/full")
    void outputToAFullDiskFailsButToAClosedPipeDoesNot() throws Exception {
        Command.Ended full = shell("\"$0\" brokers list > /dev/full");

        assertThat(full.exitCode()).isOne();
        assertThat(full.err()).contains("Failed to write");
        assertThat(shell("set -o pipefail; \"$0\" brokers list | true").exitCode()).isZero();
    }

    /** Runs a line of Bash, in which {@code $0} is the program. */
    private Command.Ended shell(String line) throws Exception {
        return Command.in(Path.of("."), "bash").with("-c", line, LAUNCHER.toString())
                .withEnvironment(Map.of("TIDEMARK_BOOTSTRAP", cluster.bootstrapServers()))
                .run(Duration.ofMinutes(1));
    }

    private Producer<String, String> producer(String key, String value) {
        return new KafkaProducer<>(Map.of("bootstrap.servers", cluster.bootstrapServers(), key, value),
                new StringSerializer(), new StringSerializer());
    }

    private Command.Ended run(String words) {
        return InProcessCommand.execute(cluster, words.split(" "));
    }

    private String output(String words) {
        Command.Ended ended = run(words);
        assertThat(ended.exitCode()).as("%s", ended).isZero();
        return ended.out();
    }
}
