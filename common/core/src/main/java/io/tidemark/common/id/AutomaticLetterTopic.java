package io.tidemark.common.id;

import io.tidemark.common.digest.Digests;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The dead-letter topic that the cluster creates for one share group and one source topic, such as
 * {@code dlq.orders.billing--0c95c7ec}. The name alone determines the source, so no config can detach the topic from
 * the rights on it.
 *
 * @param sourcePart the name of the source; its beginning and a hash if it is too long
 * @param groupPart the beginning of the group's id in characters that a topic may have, and a hash of all of it
 */
public record AutomaticLetterTopic(String sourcePart, String groupPart) {
    /** The value of {@code errors.deadletterqueue.topic.name} that selects these topics. No topic has this name. */
    public static final String SELECTOR = "(automatic)";

    public static final String PREFIX = "dlq.";

    /** Well above the default for their sources, which may be raised later. */
    public static final int MAX_MESSAGE_BYTES = 8 << 20;

    /** Overrides each default of a cluster that could delete or refuse a letter. */
    public static final Map<String, String> CONFIGS = Map.of("errors.deadletterqueue.group.enable", "true",
            "cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1",
            "message.timestamp.type", "CreateTime", "max.message.bytes", Integer.toString(MAX_MESSAGE_BYTES));

    /** A source part of exactly this length is abbreviated. The longest name then has 237 of 249 characters. */
    private static final int ABBREVIATED_LENGTH = 190;

    private static final int SOURCE_HASH_LENGTH = 32;
    private static final int SOURCE_START_LENGTH = ABBREVIATED_LENGTH - SOURCE_HASH_LENGTH;
    private static final int GROUP_START_LENGTH = 32;
    private static final int GROUP_HASH_LENGTH = 8;
    private static final Pattern NOT_IN_GROUP_PART = Pattern.compile("[^\\w-]");
    private static final Pattern NAME = Pattern.compile(Pattern.quote(PREFIX) + "(.{1," + ABBREVIATED_LENGTH
            + "})\\.([\\w-]{0," + GROUP_START_LENGTH + "}--[0-9a-f]{" + GROUP_HASH_LENGTH + "})");

    public static AutomaticLetterTopic of(String source, String groupId) {
        return new AutomaticLetterTopic(sourcePartOf(source), groupPartOf(groupId));
    }

    /** Returns nothing for the name of any other topic. */
    public static Optional<AutomaticLetterTopic> parse(String topic) {
        if (!topic.startsWith(PREFIX))
            return Optional.empty();
        Matcher parts = NAME.matcher(topic);
        return parts.matches() ? Optional.of(new AutomaticLetterTopic(parts.group(1), parts.group(2)))
                : Optional.empty();
    }

    public static String groupPartOf(String groupId) {
        String start = groupId.substring(0, Math.min(groupId.length(), GROUP_START_LENGTH));
        return NOT_IN_GROUP_PART.matcher(start).replaceAll("-") + "--" + hash(groupId, GROUP_HASH_LENGTH);
    }

    private static String sourcePartOf(String source) {
        return source.length() < ABBREVIATED_LENGTH ? source
                : source.substring(0, SOURCE_START_LENGTH) + hash(source, SOURCE_HASH_LENGTH);
    }

    private static String hash(String text, int length) {
        return HexFormat.of().formatHex(Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)), 0,
                length / 2);
    }

    public String name() {
        return PREFIX + sourcePart + "." + groupPart;
    }

    /**
     * Returns the name of the source; nothing if it is abbreviated and that topic does not exist.
     *
     * @param topics the names of all topics
     */
    public Optional<String> source(NavigableSet<String> topics) {
        if (sourcePart.length() < ABBREVIATED_LENGTH)
            return Optional.of(sourcePart);
        String start = sourcePart.substring(0, SOURCE_START_LENGTH);
        return topics.tailSet(start, false).stream().takeWhile(each -> each.startsWith(start))
                .filter(each -> sourcePartOf(each).equals(sourcePart)).findFirst();
    }
}
