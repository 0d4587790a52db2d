package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.id.RedriveGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Records of one partition that its leader is to deliver to the group again. A step is committed with the progress, as
 * the offset of that partition, before the leader gets it. So the next run completes it if this one is interrupted.
 *
 * @param number lets the leader recognize a step that it has taken already
 * @param offsets ascending; empty once the step is complete
 */
public record RedriveStep(int number, List<Long> offsets) {
    static final RedriveStep NONE = new RedriveStep(0, List.of());

    private static final String PREFIX = RedriveGroup.MARK + "-step:";

    /** The metadata has the number, and the distance of each offset from the one before. */
    OffsetAndMetadata toCommit() {
        StringBuilder text = new StringBuilder(PREFIX).append(number);
        long before = 0;
        for (long each : offsets) {
            text.append(',').append(Long.toString(each - before, Character.MAX_RADIX));
            before = each;
        }
        return new OffsetAndMetadata(0, text.toString());
    }

    /** Returns the incomplete steps among the offsets of a {@link RedriveGroup}. */
    public static Map<TopicPartition, RedriveStep> incomplete(
            Map<TopicPartition, OffsetAndMetadata> committed)
            throws CommandException {
        Map<TopicPartition, RedriveStep> steps = new HashMap<>();
        for (Map.Entry<TopicPartition, OffsetAndMetadata> each : committed.entrySet()) {
            String metadata = each.getValue().metadata();
            try {
                if (metadata.startsWith(PREFIX))
                    steps.put(each.getKey(), parse(metadata.substring(PREFIX.length())));
            } catch (NumberFormatException | ArithmeticException e) {
                throw new CommandException("The progress of the redrive in " + each.getKey()
                        + " is damaged; 'tidemark groups delete-offsets' removes it", e);
            }
        }
        steps.values().removeIf(each -> each.offsets().isEmpty());
        return steps;
    }

    private static RedriveStep parse(String text) {
        String[] numbers = text.split(",", -1);
        List<Long> offsets = new ArrayList<>();
        long offset = 0;
        for (int i = 1; i < numbers.length; i++) {
            offset = Math.addExact(offset, Long.parseLong(numbers[i], Character.MAX_RADIX));
            offsets.add(offset);
        }
        return new RedriveStep(Integer.parseInt(numbers[0]), List.copyOf(offsets));
    }
}
