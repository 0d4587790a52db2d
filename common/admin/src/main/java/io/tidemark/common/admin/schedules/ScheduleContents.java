package io.tidemark.common.admin.schedules;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.records.RecordLookup;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.wire.ScheduleHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.header.Header;

/**
 * Reads the keys and values that schedules will deliver. A listing has neither, since a user who may only write to the
 * target gets it too. They are read from the topic of the schedules, and so need Read on it.
 */
public final class ScheduleContents {
    private ScheduleContents() {}

    /**
     * Returns the records with the keys that they get at their targets, without those that cannot be read now or by
     * this user.
     *
     * @param query has the topic of the schedules and the size of previews
     */
    public static Map<ScheduleLine, ConsumerRecord<byte[], byte[]>> read(ClusterClient cluster,
            ScanRequest query,
            List<ScheduleLine> schedules) throws CommandException {
        Map<ScheduleLine, ConsumerRecord<byte[], byte[]>> contents = new HashMap<>();
        if (schedules.isEmpty())
            return contents;
        try {
            for (ConsumerRecord<byte[], byte[]> record : RecordLookup.read(cluster, query, schedules.stream()
                    .collect(groupingBy(ScheduleLine::partition, mapping(ScheduleLine::offset, toList())))))
                schedules.stream()
                        .filter(each -> each.partition() == record.partition()
                                && each.offset() == record.offset())
                        .forEach(each -> contents.put(each, withTargetKey(record)));
        } catch (CommandException e) {
            if (!(e.getCause() instanceof AuthorizationException))
                throw e;
        }
        return contents;
    }

    private static ConsumerRecord<byte[], byte[]> withTargetKey(ConsumerRecord<byte[], byte[]> schedule) {
        Header key = schedule.headers().lastHeader(ScheduleHeaders.TARGET_KEY);
        return key == null ? schedule
                : new ConsumerRecord<>(schedule.topic(), schedule.partition(), schedule.offset(),
                        schedule.timestamp(),
                        schedule.timestampType(), key.value() == null ? -1 : key.value().length,
                        schedule.serializedValueSize(), key.value(), schedule.value(), schedule.headers(),
                        Optional.empty());
    }
}
