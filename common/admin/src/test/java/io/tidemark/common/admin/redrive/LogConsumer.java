package io.tidemark.common.admin.redrive;

import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;

/** A consumer of logs in memory. A poll returns some records, and moves over offsets that have none. */
final class LogConsumer extends MockConsumer<byte[], byte[]> {
    private static final int MAX_POLL_RECORDS = 7;

    private final Map<TopicPartition, NavigableMap<Long, ConsumerRecord<byte[], byte[]>>> logs = new HashMap<>();
    private int polls;

    LogConsumer() {
        super("earliest");
    }

    /** Sets the range of a log; offsets without a record were compacted, or are of transaction markers. */
    void log(TopicPartition partition, long start, long end, List<ConsumerRecord<byte[], byte[]>> records) {
        NavigableMap<Long, ConsumerRecord<byte[], byte[]>> log = new TreeMap<>();
        records.forEach(record -> log.put(record.offset(), record));
        logs.put(partition, log);
        updateBeginningOffsets(Map.of(partition, start));
        updateEndOffsets(Map.of(partition, end));
    }

    int polls() {
        return polls;
    }

    @Override
    public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        polls++;
        Map<TopicPartition, Long> next = new HashMap<>();
        for (TopicPartition partition : assignment()) {
            // An iterator, since both a stream and size() would count the whole rest of the log in each poll.
            Iterator<ConsumerRecord<byte[], byte[]>> rest = logs.getOrDefault(partition, new TreeMap<>())
                    .tailMap(position(partition), true).values().iterator();
            for (int i = 0; i < MAX_POLL_RECORDS && rest.hasNext(); i++)
                addRecord(rest.next());
            if (!rest.hasNext())
                next.putAll(endOffsets(List.of(partition)));
        }
        ConsumerRecords<byte[], byte[]> records = super.poll(timeout);
        next.forEach(this::seek);
        return records;
    }
}
