package io.tidemark.cli.kafka.topics;

import io.tidemark.common.admin.CommandException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;

/**
 * A part of {@code --topic-partitions}, such as {@code orders:0-3}.
 *
 * @param end the first partition after the range
 */
record TopicPartitionRule(TopicFilter topics, long first, long end) {
    private static final Pattern RULE = Pattern
            .compile("(?<topics>[^:]*)(?::(?<first>\\d{1,10})?(?<range>-(?<end>\\d{1,10})?)?)?");

    static TopicPartitionRule parse(String text) throws CommandException {
        Matcher rule = RULE.matcher(text);
        if (!rule.matches())
            throw new CommandException(
                    "'" + text + "' of --topic-partitions is not TOPIC, TOPIC:N or TOPIC:FIRST-END");
        String topics = rule.group("topics");
        long first = rule.group("first") == null ? 0 : Long.parseLong(rule.group("first"));
        long end = rule.group("end") == null ? Long.MAX_VALUE : Long.parseLong(rule.group("end"));
        boolean isSingle = rule.group("first") != null && rule.group("range") == null;
        return new TopicPartitionRule(TopicFilter.parse(topics.isEmpty() ? ".*" : topics), first,
                isSingle ? first + 1 : end);
    }

    boolean matches(TopicPartition partition) {
        return partition.partition() >= first && partition.partition() < end
                && topics.test(partition.topic());
    }
}
