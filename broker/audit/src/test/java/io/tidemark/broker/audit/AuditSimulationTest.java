package io.tidemark.broker.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditEvent;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.metadata.image.MalformedSnapshot;
import io.tidemark.controller.audit.ChangeAudit;
import io.tidemark.sim.Seeds;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AuditSimulationTest {
    private static final AuditActor ROOT = new AuditActor("User:root", "10.1.2.4");
    private static final int SETTLE_MS = 30_000;

    private static List<String> groups(List<AuditEvent> events) {
        return events.stream().filter(each -> each.entry().kind() == Kind.CHANGE)
                .map(each -> each.entry().resource().name()).toList();
    }

    private static long lost(List<AuditEvent> events) {
        return events.stream().map(AuditEvent::entry).filter(each -> each.kind() == Kind.LOSS)
                .mapToLong(AuditEntry::count).sum();
    }

    private static AuditEntry reset(String group) {
        return AuditEntry.of(Kind.CHANGE, AuditWorld.ANN, "OffsetCommit", AuditResource.group(group));
    }

    private static int anyBroker(AuditWorld world) {
        return 1 + world.random.nextInt(AuditWorld.BROKERS);
    }

    private static void settle(AuditWorld world) {
        world.isCalm = true;
        world.isStalled = false;
        world.runForMs(SETTLE_MS);
        assertThat(world.image().audit().queued()).as("events left in the metadata").isEmpty();
    }

    /** Returns the groups that were changed, in their order. A fault follows each change at once. */
    private static List<String> changeUnderFaults(AuditWorld world, Runnable more) throws MalformedSnapshot {
        List<String> changed = new ArrayList<>();
        world.isCalm = false;
        for (int i = 0; i < 100; i++) {
            changed.add("group-" + i);
            assertThat(world.change(AuditWorld.ANN, changed.getLast(), "value")).isTrue();
            more.run();
            switch (world.random.nextInt(12)) {
                case 0, 1 -> world.kill(anyBroker(world));
                case 2, 3 -> world.elect(world.random.nextInt(2), anyBroker(world));
                case 4 -> world.replaceController();
                case 5 -> world.isStalled = world.random.oneIn(3);
                default -> {
                }
            }
            world.runForMs(world.random.nextInt(world.random.oneIn(3) ? 2_000 : 150));
        }
        settle(world);
        return changed;
    }

    @Test
    void eachChangeOfTheMetadataIsInTheTrailOnceAndInOrderWhateverIsKilled() {
        Seeds.forEach(30, 2_000, seed -> {
            AuditWorld world = new AuditWorld(seed);

            List<String> changed = changeUnderFaults(world, () -> {});

            List<AuditEvent> events = world.events(AuditTopic.METADATA_PARTITION);
            assertThat(groups(events)).isEqualTo(changed);
            assertThat(events).hasSameSizeAs(changed)
                    .allMatch(each -> each.entry().actor().equals(AuditWorld.ANN));
        });
    }

    @Test
    void theTrailCountsTheChangesThatWereDeletedWithItsTopic() {
        Seeds.forEach(15, 500, seed -> {
            AuditWorld world = new AuditWorld(seed);

            List<String> changed = changeUnderFaults(world, () -> {
                if (world.random.oneIn(30))
                    world.createTopic();
            });

            List<AuditEvent> events = world.events(AuditTopic.METADATA_PARTITION);
            assertThat(groups(events)).isEqualTo(changed.subList((int) lost(events), changed.size()));
        });
    }

    @Test
    void theEventsOfABrokerThatLivesAreWrittenOnceThroughFailovers() {
        Seeds.forEach(15, 500, seed -> {
            AuditWorld world = new AuditWorld(seed);
            List<String> reset = IntStream.range(0, 100).mapToObj(i -> "group-" + i).toList();
            world.isCalm = false;

            for (String each : reset) {
                world.broker(1).recorder.record(reset(each));
                world.elect(AuditTopic.CHANGES_PARTITION, world.random.oneIn(4) ? anyBroker(world) : 2);
                world.isStalled = world.random.oneIn(10);
                world.runForMs(world.random.nextInt(500));
            }
            settle(world);

            assertThat(groups(world.events(AuditTopic.CHANGES_PARTITION))).isEqualTo(reset);
        });
    }

    @Test
    void aStalledTopicStopsOrdinaryUsersButNoOperatorAndTheLossIsCounted() {
        AuditWorld world = new AuditWorld(1);
        world.isStalled = true;
        List<String> accepted = new ArrayList<>();
        byte[] noise = new byte[700];
        Predicate<AuditActor> change = actor -> {
            world.random.nextBytes(noise);
            String group = Base64.getEncoder().encodeToString(noise);
            return world.change(actor, group, group) && accepted.add(group);
        };

        while (change.test(AuditWorld.ANN))
            assertThat(world.image().audit().bytes()).isLessThan(ChangeAudit.MAX_BYTES);
        while (world.image().audit().bytes() < ChangeAudit.MAX_BYTES)
            assertThat(change.test(ROOT)).isTrue();
        List<String> kept = List.copyOf(accepted);
        for (int i = 0; i < 3; i++)
            assertThat(change.test(ROOT)).isTrue();
        settle(world);

        List<AuditEvent> events = world.events(AuditTopic.METADATA_PARTITION);
        assertThat(groups(events).equals(kept)).isTrue();
        assertThat(lost(events)).isEqualTo(3);
        assertThat(change.test(AuditWorld.ANN)).isTrue();
    }

    @Test
    void eventsThatABrokerHasNoRoomForAreCounted() {
        AuditWorld world = new AuditWorld(1);
        world.isStalled = true;
        int recorded = 20_000;

        for (int i = 0; i < recorded; i++)
            world.broker(1).recorder.record(reset("group-" + i));
        world.runForMs(3_000);
        settle(world);

        List<AuditEvent> events = world.events(AuditTopic.CHANGES_PARTITION);
        assertThat(lost(events)).isPositive().isEqualTo(recorded - groups(events).size());
    }
}
