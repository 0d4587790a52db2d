package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import java.util.List;

/**
 * The number of partitions, or of other things with a name, and the first few names, so that a text about 100,000 of
 * them stays short.
 */
public record PartitionNames(int count, List<String> examples) {
    /** The maximum number of names. */
    static final int MAX_EXAMPLES = 5;

    static final PartitionNames NONE = new PartitionNames(0, List.of());

    static PartitionNames of(List<ObservedPartition> partitions) {
        return new PartitionNames(partitions.size(),
                partitions.stream().limit(MAX_EXAMPLES).map(ObservedPartition::name).toList());
    }

    static PartitionNames ofNames(List<String> names) {
        return new PartitionNames(names.size(), names.stream().limit(MAX_EXAMPLES).toList());
    }

    /** The names, such as "orders-3", "orders-0 and orders-1", or "orders-0, orders-1 and 98 more". */
    String list() {
        int more = count - examples.size();
        if (more > 0)
            return String.join(", ", examples) + " and " + ConsoleText.number(more) + " more";
        return Wording.list(examples);
    }

    /** The count with the names, such as "3 partitions (orders-0, orders-1 and orders-2)", or one name alone. */
    String counted(String one) {
        return count == 1 ? examples.getFirst() : ConsoleText.count(count, one) + " (" + list() + ")";
    }
}
