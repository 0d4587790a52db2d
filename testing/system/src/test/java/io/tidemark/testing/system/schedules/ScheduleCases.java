package io.tidemark.testing.system.schedules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.schedules.ScheduleTopics;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes and cancels schedules with Kafka's producer, kcat and the commands. */
public abstract class ScheduleCases {
    @TempDir
    static Path home;

    private static ServerCluster cluster;

    @BeforeAll
    static void useCluster(ServerCluster shared) {
        cluster = shared;
    }

    /** Returns the command for kcat, or skips the test if that cannot be installed. */
    protected abstract Command kcat() throws Exception;

    @Test
    void aProducerSchedulesReplacesAndCancels() throws Exception {
        SchedulingUser user = SchedulingUser.create(cluster, "scheduled-java");
        user.schedule(System.currentTimeMillis() + SchedulingUser.HOUR_MS, "replaced", "cancelled", "later");
        long dueMs = System.currentTimeMillis() + 1_000;
        user.send(List.of(user.record("replaced", dueMs),
                new ProducerRecord<>(user.schedules(), "cancelled", null)));

        ConsumerRecord<String, String> delivered = user.delivered(1).getFirst();
        assertThat(System.currentTimeMillis()).isGreaterThanOrEqualTo(dueMs);
        assertThat(delivered.timestamp()).isGreaterThanOrEqualTo(dueMs);
        assertThat(delivered.headers().lastHeader("scheduler-topic").value()).asString(UTF_8)
                .isEqualTo(user.schedules());
        user.assertDelivered(1, "replaced");
    }

    @Test
    void kcatSchedulesAndCancels() throws Exception {
        SchedulingUser user = SchedulingUser.create(cluster, "scheduled-kcat");
        Command kcat = kcat().with("-P", "-b", cluster.bootstrapServers(), "-t",
                user.schedules(), "-K", ":", "-Z", "-X", "partitioner=murmur2_random");
        Command toTarget = kcat.with("-H", "scheduler-target-topic=" + user.target());

        toTarget.with("-H", "scheduler-delay-ms=3600000").output("a:cancelled\nb:later\n");
        toTarget.with("-H", "scheduler-delay-ms=100").output("c:soon\n");
        kcat.output("a:\n");

        user.assertDelivered(1, "soon");
    }

    @Test
    void theCommandsScheduleListAndCancel() throws Exception {
        SchedulingUser user = SchedulingUser.create(cluster, "scheduled-commands");
        String produce = "produce %s %s --schedules %s ".formatted(user.target(),
                Files.writeString(home.resolve("line"), "hello\n"), user.schedules());
        String cancel = user.run(0, produce + "--delay 2h").replaceFirst(".*To cancel: tidemark ", "")
                .strip();
        String id = cancel.substring(cancel.lastIndexOf(' ') + 1);
        user.run(0, produce + "--at 2100-01-01T00:00 --schedule-id last --partition 0");
        user.run(0, produce + "--delay 1h --schedule-id first");

        assertThat(user.run(0, "schedules list " + user.schedules())).containsSubsequence("first", id,
                "2100-01-01T00:00:00Z", "last", "partition 0", "3 pending schedules");
        assertThat(user.run(0, "schedules list " + user.schedules() + " --json --limit 1"))
                .containsOnlyOnce("\"id\"").contains("\"id\":\"first\"");
        assertThat(user.run(0, cancel + " --dry-run")).contains("would cancel");
        assertThat(user.run(0, cancel)).contains("Cancelled");
        assertThat(user.run(1, cancel)).contains("is not pending");
        assertThat(user.run(1, "schedules list " + user.schedules() + " --id " + id))
                .contains("is not pending");
        assertThat(user.run(1, "schedules cancel " + user.target() + " first"))
                .contains("has no scheduler.enable");

        user.run(0, produce + "--delay 0s --schedule-id first --key ann");
        user.assertDelivered(1, "hello");
        assertThat(user.delivered(1).getFirst().key()).isEqualTo("ann");
    }

    @Test
    void aCancellationThatFollowsAnUnfinishedTombstoneIsNotCalledCertain() throws Exception {
        SchedulingUser user = SchedulingUser.create(cluster, "scheduled-race");
        user.schedule(System.currentTimeMillis() + SchedulingUser.HOUR_MS, "claimed");
        try (KafkaProducer<String, String> other = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "transactional.id", user.target()),
                new StringSerializer(), new StringSerializer())) {
            other.initTransactions();
            other.beginTransaction();
            other.send(new ProducerRecord<>(user.schedules(), "claimed", null)).get();

            assertThat(user.run(1, "schedules cancel " + user.schedules() + " claimed"))
                    .contains("may have been delivered");
            other.abortTransaction();
        }
        user.assertDelivered(0);
    }

    @Test
    void whatCouldNotBeDeliveredIsRefusedAtTheWrite() throws Exception {
        SchedulingUser user = SchedulingUser.create(cluster, "scheduled-refusals");
        int wrongPartition = (ScheduleTopics.partitionOf("id".getBytes(UTF_8), SchedulingUser.PARTITIONS) + 1)
                % SchedulingUser.PARTITIONS;
        Map<String, ProducerRecord<String, String>> refused = Map.of(
                "must be text with seconds since 1970",
                user.record(null, "id",
                        Map.of("scheduler-epoch", "tomorrow", "scheduler-target-topic", user.target())),
                "needs the header scheduler-target-topic",
                user.record(null, "id", Map.of("scheduler-delay-ms", "1")),
                "does not exist",
                user.record(null, "id",
                        Map.of("scheduler-delay-ms", "1", "scheduler-target-topic", "scheduled-nowhere")),
                "murmur2_random", user.record(wrongPartition, "id",
                        Map.of("scheduler-delay-ms", "1", "scheduler-target-topic", user.target())));

        refused.forEach((message, record) -> assertThatThrownBy(() -> user.send(List.of(record)))
                .hasCauseInstanceOf(InvalidRecordException.class).hasMessageContaining(message));
        user.assertDelivered(0);
    }

    @Test
    void aDeletedTargetBlocksNothingAndIsServedWhenItIsCreatedAgain() throws Exception {
        SchedulingUser user = SchedulingUser.create(cluster, "scheduled-gone");
        SchedulingUser other = new SchedulingUser(cluster, user.schedules(), "scheduled-stays");
        other.createTarget(Map.of());
        long dueMs = System.currentTimeMillis() - SchedulingUser.HOUR_MS;
        user.run(0, ScheduleTopics.pauseCommand(user.schedules()).replace("tidemark ", ""));
        user.awaitPaused();
        user.schedule(dueMs, "a", "b", "c");
        other.schedule(dueMs + 1, "d", "e", "f");
        user.await("explain topic " + user.schedules(), "schedules resume");

        user.run(0, "topics delete " + user.target() + " --yes");
        String resume = ScheduleTopics.resumeCommand(user.schedules()).replace("tidemark ", "");
        assertThat(user.run(1, resume)).contains("does not exist: " + user.target());
        assertThat(user.run(0, resume + " --accept-unchecked-targets --json"))
                .contains("\"alreadyDelivered\":0");
        other.assertDelivered(3, "d", "e", "f");
        user.await("schedules list " + user.schedules(), "does not exist", "3 of them held");
        user.await("cluster status", "3 schedules of " + user.schedules(), user.target() + " does not exist");

        user.createTarget(Map.of());
        user.assertDelivered(0, "a", "b", "c");
    }
}
