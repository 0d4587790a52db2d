package io.tidemark.testing.bench.scrape;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates groups that are behind in some partitions of a topic. */
public final class LaggingGroups {
    static final int PARTITIONS_OF_GROUP = 10;
    private static final int RECORDS = 200;
    private static final int COMMITS_AT_ONCE = 100;

    private LaggingGroups() {}

    public static void create(String servers, String topic, int partitions, int groups) throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", servers);
        try (Producer<String, String> producer = new KafkaProducer<>(client, new StringSerializer(),
                new StringSerializer()); Admin admin = Admin.create(client)) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 0; i < partitions * RECORDS; i++)
                sent.add(producer.send(new ProducerRecord<>(topic, i % partitions, null, "record")));
            for (Future<RecordMetadata> each : sent)
                each.get();
            for (int from = 0; from < groups; from += COMMITS_AT_ONCE)
                KafkaFuture.allOf(IntStream.range(from, Math.min(groups, from + COMMITS_AT_ONCE))
                        .mapToObj(group -> commit(admin, topic, partitions, group))
                        .toArray(KafkaFuture[]::new)).get();
        }
    }

    private static KafkaFuture<Void> commit(Admin admin, String topic, int partitions, int group) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (int i = 0; i < PARTITIONS_OF_GROUP; i++)
            offsets.put(new TopicPartition(topic, (group + i) % partitions),
                    new OffsetAndMetadata((long) group % RECORDS));
        return admin.alterConsumerGroupOffsets("group-" + group, offsets).all();
    }
}
