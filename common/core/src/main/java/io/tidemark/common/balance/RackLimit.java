package io.tidemark.common.balance;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rule for racks that placement, plans and the diagnosis share. */
public final class RackLimit {
    private RackLimit() {}

    /**
     * Returns the most replicas of a partition that one rack may have: the least number with which the racks hold all.
     *
     * @param rackSizes the number of brokers in each rack
     */
    public static int of(int[] rackSizes, int replicas) {
        int most = 1;
        while (most < replicas && roomWith(rackSizes, most) < replicas)
            most++;
        return most;
    }

    /** Returns the sizes of the racks, given the rack of each broker. */
    public static int[] sizes(Stream<String> racks) {
        return racks.collect(Collectors.groupingBy(each -> each, Collectors.counting())).values().stream()
                .mapToInt(Long::intValue).toArray();
    }

    private static int roomWith(int[] rackSizes, int most) {
        return Arrays.stream(rackSizes).map(each -> Math.min(each, most)).sum();
    }
}
