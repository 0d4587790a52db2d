package io.tidemark.broker.group.state;

import java.util.List;

/**
 * The topics that match a regular expression.
 *
 * @param topics the names, sorted
 * @param version the offset in the metadata up to which topics are considered
 * @param timestampMs the wall-clock time of the search
 */
public record ResolvedExpression(List<String> topics, long version, long timestampMs) {
    public ResolvedExpression {
        topics = List.copyOf(topics);
    }
}
