package io.tidemark.broker.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.scheduler.HeldTargets.HeldTarget;
import io.tidemark.broker.scheduler.LogChange.KeyWritten;
import io.tidemark.broker.scheduler.ScheduleLookup.FoundRecord;
import io.tidemark.broker.scheduler.ScheduleLookup.LookupResult;
import io.tidemark.broker.scheduler.WriterRights.TargetUse;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.wire.ScheduleNote;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans rounds on a broker whose limits have shrunk since it accepted the schedules. */
class DeliveryPlanTest {
    private final TestBroker broker;
    private final TopicIdPartition timers;
    private final List<BrokerContext> contexts = new ArrayList<>();
    private final ScheduleIndex index = new ScheduleIndex(1);
    private final Map<Long, LookupResult<ScheduleRecord>> records = new HashMap<>();
    private final HeldTargets held;

    DeliveryPlanTest(@TempDir Path root) throws Exception {
        broker = new TestBroker(root, context -> {
            contexts.add(context);
            return List.of();
        });
        timers = new TopicIdPartition(broker.topic("timers", 1, Map.of("max.message.bytes", "500")), 0,
                "timers");
        broker.topic("orders", 1, Map.of("segment.bytes", "1048576", "max.message.bytes", "9000000"));
        held = new HeldTargets(timers, SystemClock.INSTANCE);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private void schedule(String key, int valueBytes) {
        schedule(key, valueBytes, null);
    }

    private void schedule(String key, int valueBytes, @Nullable WriterIdentity writer) {
        List<Header> headers = List.of(Schedules.headers("scheduler-epoch=0 scheduler-target-topic=orders"));
        long offset = records.size();
        ScheduleRecord record = new ScheduleRecord(offset, 0, ByteBuffer.wrap(Utils.utf8(key)),
                ByteBuffer.allocate(valueBytes),
                writer == null ? headers : ScheduleNote.WRITER.setIn(headers, writer.toNote()), valueBytes,
                false);
        records.put(offset, new FoundRecord<>(offset, record, valueBytes));
        index.apply(
                new KeyWritten(ScheduleId.of(record.key()), offset, 0, "orders", LogChange.NO_TRANSACTION));
    }

    @Test
    void onlyTheSchedulesOfARevokedWriterAreHeld() {
        WriterIdentity ann = Schedules.writer("CN=Ann Lee,O=Shop", false);
        schedule("revoked", 1, ann);
        schedule("permitted", 1, Schedules.writer("bob", false));
        schedule("without a writer", 1);
        DeliveryPlan plan = new DeliveryPlan(timers, index, held,
                new TargetTopics(contexts.getFirst().images()),
                Map.of(new TargetUse(ann, "orders"), "revoked"), 0, false);

        plan.addAll(index.take(index.waiting(), 0, 3, Set.of()), records);

        assertThat(plan.batches().values().stream().flatMap(List::stream).map(each -> each.schedule().offset))
                .containsExactly(1L, 2L);
        assertThat(held.all()).map(HeldTarget::reason).containsExactly("revoked");
        assertThat(index.size()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"900, 1, tombstone", "1, 2000000, segment.bytes"})
    void scheduleThatCanNeverBeWrittenIsHeldAndTheNextOneIsPlanned(int keyBytes, int valueBytes,
            String cause) {
        schedule("k".repeat(keyBytes), valueBytes);
        schedule("small", 1);
        DeliveryPlan plan = new DeliveryPlan(timers, index, held,
                new TargetTopics(contexts.getFirst().images()), Map.of(), 0, true);

        plan.addAll(index.take(index.waiting(), 0, 2, Set.of()), records);

        assertThat(plan.batches().values().stream().flatMap(List::stream).map(each -> each.schedule().offset))
                .containsExactly(1L);
        assertThat(held.all()).singleElement().satisfies(each -> assertThat(each.reason()).contains(cause));
    }
}
