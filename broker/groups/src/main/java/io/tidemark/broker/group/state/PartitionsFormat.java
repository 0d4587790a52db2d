package io.tidemark.broker.group.state;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/** Writes and reads the partitions in records of consumer groups; see {@link ConsumerGroupFormat}. */
final class PartitionsFormat {
    private static final int EPOCHS_TAG = 0;

    private PartitionsFormat() {}

    static FieldWriter write(FieldWriter fields, PartitionSet partitions) {
        return fields.compactArray(partitions.topicIds(),
                topicId -> fields.uuid(topicId).compactInt32s(partitions.numbers(topicId)).varint(0));
    }

    static FieldWriter write(FieldWriter fields, AssignedPartitions partitions) {
        PartitionSet all = partitions.all();
        return fields.compactArray(all.topicIds(), topicId -> {
            List<Integer> numbers = all.numbers(topicId);
            writeEpochs(fields.uuid(topicId).compactInt32s(numbers),
                    numbers.stream().map(number -> partitions.epoch(topicId, number)).toList());
        });
    }

    /** Writes the tagged fields after the numbers of partitions or tasks: the epoch of each. */
    static void writeEpochs(FieldWriter fields, List<Integer> epochs) {
        fields.varint(1).tagged(EPOCHS_TAG, new FieldWriter().compactInt32s(epochs).written());
    }

    static PartitionSet read(FieldReader fields) {
        Map<Uuid, List<Integer>> topics = new HashMap<>();
        for (int left = fields.compactCount(); left > 0; left--) {
            topics.put(fields.uuid(), readNumbers(fields));
            fields.skipTaggedFields();
        }
        return PartitionSet.of(topics);
    }

    /** @param memberEpoch the epoch of all partitions if the record has none for each */
    static AssignedPartitions readWithEpochs(FieldReader fields, int memberEpoch) {
        AssignedPartitions all = AssignedPartitions.NONE;
        for (int left = fields.compactCount(); left > 0; left--) {
            Uuid topicId = fields.uuid();
            List<Integer> numbers = readNumbers(fields);
            List<Integer> epochs = readEpochs(fields);
            Map<Integer, List<Integer>> byEpoch = new HashMap<>();
            for (int i = 0; i < numbers.size(); i++)
                byEpoch.computeIfAbsent(i < epochs.size() ? epochs.get(i) : memberEpoch,
                        _ -> new ArrayList<>()).add(numbers.get(i));
            for (Map.Entry<Integer, List<Integer>> each : byEpoch.entrySet())
                all = all.plus(each.getKey(), PartitionSet.of(Map.of(topicId, each.getValue())));
        }
        return all;
    }

    static List<Integer> readNumbers(FieldReader fields) {
        return fields.compactArray(fields::int32);
    }

    static List<Integer> readEpochs(FieldReader fields) {
        return fields.tagged(EPOCHS_TAG, () -> readNumbers(fields), List.of());
    }
}
