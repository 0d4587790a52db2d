package io.tidemark.testing.faults.ordering;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Consumes the queue with Kafka's share consumer. */
final class JavaQueueConsumer implements QueueConsumer {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration COMMIT = Duration.ofSeconds(10);

    private final KafkaShareConsumer<String, String> consumer;
    private final List<ConsumerRecord<String, String>> held = new ArrayList<>();

    JavaQueueConsumer(Map<String, Object> clientSettings, String group, String topic) {
        Map<String, Object> settings = new HashMap<>(clientSettings);
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        settings.put(ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG, "explicit");
        settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 20);
        consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
    }

    @Override
    public List<Received> receive() {
        held.clear();
        consumer.poll(POLL).forEach(held::add);
        return held.stream().map(each -> new Received(KeyedRecord.parse(each.key(), each.value()),
                each.deliveryCount().orElseThrow())).toList();
    }

    @Override
    public List<Boolean> acknowledge(List<AcknowledgeType> types) {
        for (int i = 0; i < held.size(); i++)
            consumer.acknowledge(held.get(i), types.get(i));
        Set<Integer> confirmed = consumer.commitSync(COMMIT).entrySet().stream()
                .filter(each -> each.getValue().isEmpty()).map(each -> each.getKey().partition())
                .collect(Collectors.toSet());
        return held.stream().map(each -> confirmed.contains(each.partition())).toList();
    }

    @Override
    public void close() {
        consumer.close(POLL);
    }
}
