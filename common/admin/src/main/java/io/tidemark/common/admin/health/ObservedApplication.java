package io.tidemark.common.admin.health;

import java.util.List;
import java.util.Set;

/**
 * What a group of Kafka Streams with its own protocol has besides members and offsets.
 *
 * @param hasMembers whether anybody runs it
 * @param isReady whether its topics are as it needs them
 * @param missingSources the topics that it reads and that do not exist
 * @param missingInternal the topics that are made for it and do not exist
 * @param tasksWithoutMember the active tasks that no member has, as Kafka Streams names them, such as {@code 1_0}
 * @param otherVersions the members whose topology is not the group's
 */
public record ObservedApplication(String groupId, boolean hasMembers, boolean isReady,
        Set<String> missingSources, Set<String> missingInternal, List<String> tasksWithoutMember,
        List<String> otherVersions) {}
