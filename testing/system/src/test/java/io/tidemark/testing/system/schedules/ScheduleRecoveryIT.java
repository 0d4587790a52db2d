package io.tidemark.testing.system.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.NodeHosts;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.faults.machine.NodeClocks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each schedule is delivered once, and not early, across mirrors, restores, restarts and jumps of clocks. */
@Tag(Campaign.PROCESSES)
@Campaign.Only
class ScheduleRecoveryIT {
    /** For how long a test watches for a delivery that must not happen. A scheduler looks twice a second. */
    private static final int WATCH_MS = 3_000;
    private static final String SETTINGS = TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS;

    @TempDir
    Path home;

    private TidemarkCluster node(String name, String settings) throws IOException {
        return TidemarkCluster.create(home.resolve(name), ChosenServers.script("tidemark"), 1,
                SETTINGS + settings);
    }

    private static void pause(SchedulingUser user) {
        user.run(0, "configs set --topic " + user.schedules() + " scheduler.pause=true");
    }

    private static String resume(SchedulingUser user) {
        return user.run(0, "schedules resume " + user.schedules());
    }

    /** Leaves "done" delivered, "a" and "b" due but paused, "cancelled" cancelled, and "later" pending. */
    private static SchedulingUser withBacklog(ServerCluster cluster) throws Exception {
        SchedulingUser user = SchedulingUser.create(cluster, "mail");
        user.schedule(0, "done");
        user.assertDelivered(0, "done");
        pause(user);
        user.awaitPaused();
        user.schedule(0, "a", "b", "cancelled");
        user.schedule(System.currentTimeMillis() + SchedulingUser.HOUR_MS, "later");
        user.run(0, "schedules cancel " + user.schedules() + " cancelled");
        return user;
    }

    @Test
    void aPlannedPromotionHandsTheSchedulesOver() throws Exception {
        try (TidemarkCluster east = node("east", ""); TidemarkCluster west = node("west", "")) {
            east.startAll();
            west.startAll();
            SchedulingUser source = withBacklog(east);
            SchedulingUser running = SchedulingUser.create(east, "running");
            SchedulingUser copy = new SchedulingUser(west, source.schedules(), source.target());
            copy.run(0, "mirror create standby --from " + east.bootstrapServers());
            copy.await("mirror promote standby --dry-run",
                    "Blocked: both clusters would deliver the schedules of " + running.schedules());
            assertThat(copy.run(1, "mirror promote standby --yes")).contains("Nothing was promoted");

            pause(running);
            assertThat(copy.run(0, "mirror promote standby --yes"))
                    .contains("schedules resume " + copy.schedules());
            Pause.ms(WATCH_MS);
            copy.assertDelivered(3, "done");
            resume(copy);
            copy.assertDelivered(1, "done", "a", "b");
            source.assertDelivered(3, "done");
        }
    }

    @Test
    void aCopyDeliversNothingBeforeAFailoverAndEverythingAfterIt() throws Exception {
        try (TidemarkCluster east = node("east", ""); TidemarkCluster west = node("west", "")) {
            east.startAll();
            west.startAll();
            SchedulingUser source = SchedulingUser.create(east, "mail");
            SchedulingUser copy = new SchedulingUser(west, source.schedules(), source.target());
            copy.run(0, "mirror create standby --from " + east.bootstrapServers());
            source.schedule(0, "done");
            copy.await("topics list", copy.schedules());
            copy.delivered(1);
            long dueMs = System.currentTimeMillis() + 15_000;
            source.schedule(dueMs, "a", "b");
            copy.await(
                    "consume " + copy.schedules()
                            + " --from earliest --until-end --isolation read_committed --json",
                    "\"value\":\"a\"", "\"value\":\"b\"", "\"value\":null");
            east.process(1).kill();
            assertThat(System.currentTimeMillis()).as("the source has ended in time").isLessThan(dueMs);

            Pause.ms(dueMs + WATCH_MS - System.currentTimeMillis());
            assertThat(copy.delivered(1)).hasSize(1);
            assertThat(copy.run(1, "schedules list " + copy.schedules())).contains("read-only copy");
            assertThat(copy.run(1, "schedules resume " + copy.schedules())).contains("Nothing was resumed");
            copy.run(0, "mirror failover standby --yes");
            resume(copy);
            copy.assertDelivered(0, "done", "a", "b");
        }
    }

    /** Two mirrors let the copy of the target run ahead of that of the schedules. */
    @Test
    void aFailoverThatTearsADeliveryRepeatsNothing() throws Exception {
        try (TidemarkCluster east = node("east", ""); TidemarkCluster west = node("west", "")) {
            east.startAll();
            west.startAll();
            SchedulingUser source = SchedulingUser.create(east, "mail");
            SchedulingUser copy = new SchedulingUser(west, source.schedules(), source.target());
            String from = " --from " + east.bootstrapServers() + " --topics ";
            copy.run(0, "mirror create behind" + from + source.schedules());
            copy.run(0, "mirror create ahead" + from + source.target());
            long dueMs = System.currentTimeMillis() + 15_000;
            source.schedule(dueMs, "a", "b", "c", "cancelled", "undelivered");
            copy.await("consume " + copy.schedules() + " --from earliest --until-end --json", "\"a\"",
                    "\"b\"", "\"c\"",
                    "\"cancelled\"", "\"undelivered\"");
            copy.run(0, "mirror pause behind");
            Pause.ms(WATCH_MS);
            source.run(0, "schedules cancel " + source.schedules() + " cancelled");
            source.schedule(dueMs + SchedulingUser.HOUR_MS, "undelivered");
            copy.delivered(3);
            east.process(1).kill();

            String notes = copy.run(0, "mirror failover behind --yes");
            assertThat(copy.run(1, "schedules resume " + copy.schedules()))
                    .contains("Nothing was resumed", "read-only copy: " + copy.target());
            copy.run(0, "mirror failover ahead --yes");
            Pause.ms(WATCH_MS);
            assertThat(copy.delivered(3)).map(ConsumerRecord::value).containsExactlyInAnyOrder("a", "b", "c");
            assertThat(notes).contains("schedules resume " + copy.schedules());
            copy.run(0, "schedules cancel " + copy.schedules() + " cancelled");
            assertThat(copy.run(0, "schedules resume --dry-run " + copy.schedules())).contains("except 3");
            copy.awaitPending(4);
            assertThat(resume(copy)).contains("except 3");
            copy.assertDelivered(0, "a", "b", "c", "undelivered");
        }
    }

    @Test
    void schedulesThatAreRestoredBesideLiveTargetsRepeatNothing() throws Exception {
        try (TidemarkCluster node = node("node", "backup.interval.ms=0\nbackup.url="
                + Files.createDirectory(home.resolve("backup")).toUri())) {
            node.startAll();
            SchedulingUser user = withBacklog(node);
            user.run(0, "backup create");
            resume(user);
            user.assertDelivered(1, "done", "a", "b");
            user.run(0, "topics delete " + user.schedules() + " --yes");
            user.run(0, "backup restore --topic " + user.schedules());
            user.awaitPending(3);
            user.run(0, "topics delete " + user.target() + " --yes");
            assertThat(user.run(1, "schedules resume " + user.schedules()))
                    .contains("Nothing was resumed", "does not exist: " + user.target());
            assertThat(
                    user.run(0, "schedules resume --dry-run --accept-unchecked-targets " + user.schedules()))
                    .contains("would resume").doesNotContain("except");
            user.run(0, "topics undelete " + user.target());
            assertThat(resume(user)).contains("except 2");
            user.assertDelivered(1, "done", "a", "b");
        }
    }

    @Test
    void restoredSchedulesWaitUntilTheyAreResumed() throws Exception {
        String backup = "backup.interval.ms=0\nbackup.url="
                + Files.createDirectory(home.resolve("backup")).toUri();
        try (TidemarkCluster old = node("old", backup); TidemarkCluster fresh = node("fresh", backup)) {
            old.startAll();
            SchedulingUser user = SchedulingUser.create(old, "mail");
            user.schedule(0, "done");
            user.assertDelivered(0, "done");
            long dueMs = System.currentTimeMillis() + 15_000;
            user.schedule(dueMs, "a", "b");
            user.run(0, "backup create");
            user.run(0, "schedules cancel " + user.schedules() + " a b");

            SchedulingUser renamed = new SchedulingUser(old, "earlier", user.target());
            assertThat(user.run(0, "backup restore --topic " + user.schedules() + " --as earlier"))
                    .contains("restored paused", "schedules resume earlier");
            Pause.ms(dueMs + WATCH_MS - System.currentTimeMillis());
            renamed.assertDelivered(2, "done");
            resume(renamed);
            renamed.assertDelivered(0, "done", "a", "b");
            old.process(1).kill();

            fresh.startAll();
            SchedulingUser restored = new SchedulingUser(fresh, user.schedules(), user.target());
            assertThat(restored.run(0, "backup restore --dry-run")).contains("restored paused");
            restored.run(0, "backup restore");
            restored.await("cluster status", "schedules resume");
            restored.assertDelivered(2, "done");
            resume(restored);
            restored.assertDelivered(0, "done", "a", "b");
        }
    }

    @Test
    void anUndeletedTopicDeliversWhatWasPending() throws Exception {
        try (TidemarkCluster node = node("node", "")) {
            node.startAll();
            SchedulingUser user = withBacklog(node);
            user.run(0, "topics delete " + user.schedules() + " --yes");
            user.run(0, "topics undelete " + user.schedules());
            resume(user);
            user.assertDelivered(1, "done", "a", "b");
        }
    }

    @Test
    void schedulesSurviveAJumpOfALeadersClockAndARestartOfAllNodes() throws Exception {
        NodeClocks clocks = NodeClocks.create(Files.createDirectory(home.resolve("clocks")), 3);
        try (TidemarkCluster nodes = TidemarkCluster.create(home, node -> home.resolve("data-" + node),
                ChosenServers.script("tidemark"), 3,
                _ -> SETTINGS, clocks.of(NodeHosts.LOOPBACK))) {
            nodes.startAll();
            SchedulingUser user = withBacklog(nodes);
            // Each node leads one partition, and these ids are in all of them.
            String[] ids = IntStream.range(0, 12).mapToObj(each -> "in-half-an-hour-" + each)
                    .toArray(String[]::new);
            user.schedule(System.currentTimeMillis() + SchedulingUser.HOUR_MS / 2, ids);
            resume(user);
            user.assertDelivered(ids.length + 1, "done", "a", "b");

            // One of them is the active controller, which compares the clocks.
            for (int node : nodes.nodes().reversed()) {
                clocks.set(node, SchedulingUser.HOUR_MS / 1_000, 1);
                nodes.process(node).await("a warning about the clock",
                        () -> hasLogged(nodes, node, "ahead of the majority"));
                user.assertDelivered(ids.length + 1, "done", "a", "b");
                if (node == 1)
                    break;
                clocks.reset(node);
                nodes.process(node).await("the end of the warning",
                        () -> hasLogged(nodes, node, "in sync with the majority"));
            }

            // The clock of node 1 stays ahead.
            user.schedule(System.currentTimeMillis() + WATCH_MS, "c", "d", "e");
            for (int node : nodes.nodes())
                nodes.process(node).kill();
            nodes.startAll();
            user.delivered(6);
            Pause.ms(WATCH_MS);
            user.assertDelivered(ids.length + 1, "done", "a", "b", "c", "d", "e");
        }
    }

    private static boolean hasLogged(TidemarkCluster nodes, int node, String text) {
        try {
            return nodes.process(node).output().contains(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
