package io.tidemark.testing.system.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.system.migration.TopicContents.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes and checks what clusters store from 1.2.0 on: schedules in each state, and a queue that is ordered by key. */
record SchedulesAndQueue(ShopCluster cluster) {
    private static final String TIMERS = "shop-timers";
    private static final String REMINDERS = "shop-reminders";
    private static final String JOBS = "shop-jobs";
    private static final String GROUP = "shop-ordered";
    private static final String PAST = "1";
    private static final String YEAR_2100 = "4102444800";

    void write() throws Exception {
        cluster.run("topics create " + TIMERS
                + " --partitions 1 --config scheduler.enable=true --config cleanup.policy=compact");
        for (String topic : List.of(REMINDERS, JOBS))
            cluster.run("topics create " + topic + " --partitions 1 --config retention.ms=-1");

        produce(schedule("delivered", PAST), schedule("distant", YEAR_2100), schedule("cancelled", YEAR_2100),
                new ProducerRecord<>(TIMERS, "cancelled", null));
        awaitReminders("delivered");
        cluster.run("configs set --topic " + TIMERS + " scheduler.pause=true");
        produce(schedule("overdue", PAST));

        cluster.run("configs set --group " + GROUP + " share.ordering=key share.auto.offset.reset=earliest");
        produce(job("a1"), job("b1"), job("a2"));
        try (KafkaShareConsumer<String, String> consumer = consumer()) {
            List<ConsumerRecord<String, String>> first = take(consumer);
            assertThat(first).extracting(ConsumerRecord::value).containsExactly("a1", "b1");
            consumer.acknowledge(first.getFirst(), AcknowledgeType.RELEASE);
            consumer.acknowledge(first.getLast(), AcknowledgeType.ACCEPT);
            assertThat(consumer.commitSync().values()).allSatisfy(error -> assertThat(error).isEmpty());
        }
    }

    void requireStateOfSchedules() throws Exception {
        cluster.run("schedules resume " + TIMERS);
        awaitReminders("delivered", "overdue");
        assertThat(cluster.run("schedules list " + TIMERS)).contains("distant").doesNotContain("cancelled");
    }

    /** The released job comes first and alone, and the accepted one does not return. */
    void requireStateOfQueue() {
        try (KafkaShareConsumer<String, String> consumer = consumer()) {
            for (String expected : List.of("a1", "a2")) {
                List<ConsumerRecord<String, String>> taken = take(consumer);
                assertThat(taken).extracting(ConsumerRecord::value).containsExactly(expected);
                consumer.acknowledge(taken.getFirst());
            }
        }
    }

    private static ProducerRecord<String, String> schedule(String id, String dueSeconds) {
        ProducerRecord<String, String> record = new ProducerRecord<>(TIMERS, id, id);
        record.headers().add("scheduler-epoch", dueSeconds.getBytes(UTF_8))
                .add("scheduler-target-topic", REMINDERS.getBytes(UTF_8));
        return record;
    }

    /** The first letter is the key. */
    private static ProducerRecord<String, String> job(String value) {
        return new ProducerRecord<>(JOBS, value.substring(0, 1), value);
    }

    @SafeVarargs
    private void produce(ProducerRecord<String, String>... records) throws Exception {
        try (var producer = new KafkaProducer<>(cluster.user("shop"), new StringSerializer(),
                new StringSerializer())) {
            for (ProducerRecord<String, String> each : records)
                producer.send(each).get();
        }
    }

    private void awaitReminders(String... values) {
        assertThat(TopicContents.read(cluster.user("shop"), REMINDERS, rows -> rows.size() >= values.length))
                .extracting(Row::value).containsExactly(values);
    }

    private KafkaShareConsumer<String, String> consumer() {
        Map<String, Object> settings = new HashMap<>(cluster.user("shop"));
        settings.putAll(Map.of("group.id", GROUP, "share.acknowledgement.mode", "explicit"));
        var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(JOBS));
        return consumer;
    }

    private static List<ConsumerRecord<String, String>> take(KafkaShareConsumer<String, String> consumer) {
        List<ConsumerRecord<String, String>> taken = new ArrayList<>();
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (taken.isEmpty() && System.nanoTime() < deadline)
            consumer.poll(Duration.ofMillis(100)).forEach(taken::add);
        return taken;
    }
}
