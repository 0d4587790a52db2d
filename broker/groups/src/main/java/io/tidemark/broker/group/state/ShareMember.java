package io.tidemark.broker.group.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member of a share group has said of itself.
 *
 * @param topics the names of the topics that it subscribes to, sorted
 */
public record ShareMember(@Nullable String rackId, String clientId, String clientHost, List<String> topics) {
    public ShareMember {
        topics = List.copyOf(topics);
    }
}
