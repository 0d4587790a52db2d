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
        fields.varint(partitions.topicIds().size() + 1);
        for (Uuid topicId : partitions.topicIds())
            writeTopic(fields, topicId, partitions).varint(0);
        return fields;
    }

    static FieldWriter write(FieldWriter fields, AssignedPartitions partitions) {
        PartitionSet all = partitions.all();
        fields.varint(all.topicIds().size() + 1);
        for (Uuid topicId : all.topicIds()) {
            List<Integer> numbers = all.numbers(topicId);
            FieldWriter epochs = new FieldWriter().varint(numbers.size() + 1);
            numbers.forEach(number -> epochs.int32(partitions.epoch(topicId, number)));
            writeTopic(fields, topicId, all).varint(1).tagged(EPOCHS_TAG, epochs.written());
        }
        return fields;
    }

    private static FieldWriter writeTopic(FieldWriter fields, Uuid topicId, PartitionSet partitions) {
        List<Integer> numbers = partitions.numbers(topicId);
        fields.uuid(topicId).varint(numbers.size() + 1);
        numbers.forEach(fields::int32);
        return fields;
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
        int count = fields.compactCount();
        List<Integer> numbers = new ArrayList<>(count);
        for (int i = 0; i < count; i++)
            numbers.add(fields.int32());
        return numbers;
    }

    static List<Integer> readEpochs(FieldReader fields) {
        List<Integer> epochs = List.of();
        for (int left = fields.varint(); left > 0; left--) {
            int tag = fields.varint();
            int size = fields.varint();
            if (tag == EPOCHS_TAG)
                epochs = readNumbers(fields);
            else
                fields.skip(size);
        }
        return epochs;
    }
}
