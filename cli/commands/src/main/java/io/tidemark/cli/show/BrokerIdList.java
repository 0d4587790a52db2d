package io.tidemark.cli.show;

import java.util.Collection;
import java.util.stream.Collectors;

/** Shows the ids of brokers, such as a partition's replicas. */
public final class BrokerIdList {
    private BrokerIdList() {}

    /** The ids with commas between. */
    public static String text(Collection<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
