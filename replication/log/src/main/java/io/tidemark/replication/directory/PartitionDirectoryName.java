package io.tidemark.replication.directory;

import io.tidemark.common.port.Randomness;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The name of a partition's directory, by Kafka's rules: {@code topic-partition}, with a suffix if it is not the
 * partition's log: {@code topic-partition.UNIQUE-delete}, where UNIQUE consists of 32 hexadecimal digits. A topic's
 * name may contain dots and dashes; the last dash before the suffix ends it.
 *
 * @param topicPartition the partition; the topic's name may be truncated for {@link Role#DELETE} and {@link Role#STRAY}
 * @param role the purpose of the directory
 * @param unique distinguishes directories with the same partition and role; empty for {@link Role#LOG}
 */
record PartitionDirectoryName(TopicPartition topicPartition, Role role, String unique) {
    /** The longest name that file systems allow. */
    static final int MAX_LENGTH = 255;

    /** The number of hexadecimal digits in {@link #unique}. */
    static final int UNIQUE_LENGTH = 32;

    /** Begins the UNIQUE of a deleted log whose files stay until the time in its next digits. */
    private static final String DELAYED = "de1a7ed0";
    private static final int TIME_DIGITS = 12;
    private static final long MAX_TIME_MS = (1L << (4 * TIME_DIGITS)) - 1;

    private static final int MAX_TOPIC_LENGTH = 249;
    private static final Pattern TOPIC = Pattern.compile("[a-zA-Z0-9._-]{1," + MAX_TOPIC_LENGTH + "}");
    private static final Pattern PARTITION = Pattern.compile("0|[1-9][0-9]{0,9}");
    private static final Pattern SUFFIX = Pattern.compile("\\.([0-9a-f]{32})-(delete|future|stray|kept)\\z");

    /** The purpose of a partition's directory. */
    enum Role {
        /** The partition's log. */
        LOG(""),
        /** A deleted log whose files are still to be removed. */
        DELETE("-delete"),
        /** A copy that catches up with the log, which is in another log directory, to replace it. */
        FUTURE("-future"),
        /** A log that is no replica of this node, and is kept for the operator. */
        STRAY("-stray"),
        /** The log of a deleted topic that can be undeleted; UNIQUE is the topic's id. */
        KEPT("-kept");

        private final String suffix;

        Role(String suffix) {
            this.suffix = suffix;
        }
    }

    static PartitionDirectoryName ofLog(TopicPartition topicPartition) {
        return new PartitionDirectoryName(topicPartition, Role.LOG, "");
    }

    /** Creates the name for a log to be deleted; truncates the topic's name if the result would be too long. */
    static PartitionDirectoryName toDelete(TopicPartition topicPartition, Randomness randomness) {
        return truncated(topicPartition, Role.DELETE, newUnique(randomness));
    }

    /** As {@link #toDelete}, for files that stay until a time. The name has it, so that it holds across a restart. */
    static PartitionDirectoryName toDeleteAt(TopicPartition topicPartition, long wallMs,
            Randomness randomness) {
        String time = HexFormat.of().toHexDigits(Math.min(wallMs, MAX_TIME_MS), TIME_DIGITS);
        return truncated(topicPartition, Role.DELETE,
                (DELAYED + time + newUnique(randomness)).substring(0, UNIQUE_LENGTH));
    }

    /** The time of {@link #toDeleteAt}; 0 for any other name. */
    long deleteAtMs() {
        return unique.startsWith(DELAYED)
                ? HexFormat.fromHexDigitsToLong(unique, DELAYED.length(), DELAYED.length() + TIME_DIGITS) : 0;
    }

    static PartitionDirectoryName kept(TopicPartition topicPartition, Uuid topicId) {
        HexFormat hex = HexFormat.of();
        return truncated(topicPartition, Role.KEPT,
                hex.toHexDigits(topicId.getMostSignificantBits())
                        + hex.toHexDigits(topicId.getLeastSignificantBits()));
    }

    /** The id of {@link #kept}. */
    Uuid keptTopicId() {
        return new Uuid(HexFormat.fromHexDigitsToLong(unique, 0, UNIQUE_LENGTH / 2),
                HexFormat.fromHexDigitsToLong(unique, UNIQUE_LENGTH / 2, UNIQUE_LENGTH));
    }

    /** As {@link #toDelete}, for a log to be kept. */
    static PartitionDirectoryName stray(TopicPartition topicPartition, Randomness randomness) {
        return truncated(topicPartition, Role.STRAY, newUnique(randomness));
    }

    private static PartitionDirectoryName truncated(TopicPartition topicPartition, Role role, String unique) {
        int number = topicPartition.partition();
        int suffixLength = new PartitionDirectoryName(new TopicPartition("", number), role, unique).toString()
                .length();
        String topic = topicPartition.topic();
        String truncated = topic.substring(0, Math.min(topic.length(), MAX_LENGTH - suffixLength));
        return new PartitionDirectoryName(new TopicPartition(truncated, number), role, unique);
    }

    /** Creates the name for a copy; as in Kafka, too long for a file system if the topic's name has 210 characters. */
    static PartitionDirectoryName future(TopicPartition topicPartition, Randomness randomness) {
        return ofCopy(topicPartition, newUnique(randomness));
    }

    static PartitionDirectoryName ofCopy(TopicPartition topicPartition, String unique) {
        return new PartitionDirectoryName(topicPartition, Role.FUTURE, unique);
    }

    /** Parses a directory's name; returns null if it is not a partition's directory. */
    static @Nullable PartitionDirectoryName parse(String name) {
        Matcher suffixed = SUFFIX.matcher(name);
        if (!suffixed.find())
            return parse(name, Role.LOG, "");
        Role role = switch (suffixed.group(2)) {
            case "delete" -> Role.DELETE;
            case "future" -> Role.FUTURE;
            case "kept" -> Role.KEPT;
            case String stray -> Role.STRAY;
        };
        return parse(name.substring(0, suffixed.start()), role, suffixed.group(1));
    }

    private static @Nullable PartitionDirectoryName parse(String topicAndPartition, Role role,
            String unique) {
        int dash = topicAndPartition.lastIndexOf('-');
        if (dash < 0)
            return null;
        String topic = topicAndPartition.substring(0, dash);
        String partition = topicAndPartition.substring(dash + 1);
        if (!isTopicName(topic) || !PARTITION.matcher(partition).matches()
                || Long.parseLong(partition) > Integer.MAX_VALUE)
            return null;
        return new PartitionDirectoryName(new TopicPartition(topic, Integer.parseInt(partition)), role,
                unique);
    }

    /** Whether a name is valid for a topic. */
    static boolean isTopicName(String name) {
        return TOPIC.matcher(name).matches() && !name.equals(".") && !name.equals("..");
    }

    private static String newUnique(Randomness randomness) {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(randomness.nextLong()) + hex.toHexDigits(randomness.nextLong());
    }

    /** The directory's name. */
    @Override
    public String toString() {
        String log = topicPartition.topic() + "-" + topicPartition.partition();
        return role == Role.LOG ? log : log + "." + unique + role.suffix;
    }
}
