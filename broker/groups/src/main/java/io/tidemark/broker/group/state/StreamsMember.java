package io.tidemark.broker.group.state;

import io.tidemark.broker.group.member.SenderIdentity.Instance;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a member of a streams group has said of itself.
 *
 * @param instanceId of a static member; null otherwise
 * @param rebalanceTimeoutMs how long it may take to give up tasks
 * @param topologyEpoch the epoch of the application that it runs
 * @param processId of its process, whose members share a state directory
 * @param endpoint where it answers queries; null if it does not
 * @param clientTags by which the group's copies can be spread, such as a zone
 */
public record StreamsMember(@Nullable String instanceId, @Nullable String rackId, String clientId,
        String clientHost, int rebalanceTimeoutMs, int topologyEpoch, String processId,
        @Nullable Endpoint endpoint, SortedMap<String, String> clientTags) implements Instance {
    /** The address for interactive queries. */
    public record Endpoint(String host, int port) {}

    public StreamsMember {
        clientTags = Collections.unmodifiableSortedMap(new TreeMap<>(clientTags));
    }
}
