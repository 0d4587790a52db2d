package io.tidemark.common.id;

import java.util.Optional;

/**
 * The group whose committed offsets tell which dead letters of a share group were sent back. The command writes them, and
 * the brokers keep them apart from those of consumers.
 */
public final class RedriveGroup {
    /** Begins the metadata of its offsets. Those of a reset, and most of release 1.2.0, have no metadata. */
    public static final String MARK = "redriven";

    /** The number of a tagged field of ListGroups that asks for these groups too. Kafka's brokers skip it. */
    public static final int LIST_TAG = 10_000;

    /** Why brokers refuse to delete it, with POLICY_VIOLATION. Kafka's admin client drops the text of that error. */
    public static final String NOT_DELETABLE = "This is no consumer group: it records which dead letters were"
            + " sent back. To send them again, reset its offsets.";

    private static final String SUFFIX = "-redrive";

    private RedriveGroup() {}

    public static String of(String shareGroup) {
        return shareGroup + SUFFIX;
    }

    /** Returns the share group to which a group with this id would belong. */
    public static Optional<String> shareGroupOf(String groupId) {
        return groupId.endsWith(SUFFIX) && !groupId.equals(SUFFIX)
                ? Optional.of(groupId.substring(0, groupId.length() - SUFFIX.length()))
                : Optional.empty();
    }
}
