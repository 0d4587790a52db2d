package io.tidemark.broker.group.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A classic group as it is stored in the log, from which a new coordinator restores it.
 *
 * @param protocolType such as {@code consumer}; empty for a group that never had members
 * @param protocol the assignor that was selected; null if there is none
 * @param leader the member that computes the assignments; null if there is none
 * @param stateTimestampMs the broker's wall-clock time at which the group became empty or stable; -1 if unknown
 * @param members empty for a group without members
 */
public record StoredGroup(String protocolType, int generation, @Nullable String protocol,
        @Nullable String leader, long stateTimestampMs, List<StoredMember> members) {
    public StoredGroup {
        members = List.copyOf(members);
    }
}
