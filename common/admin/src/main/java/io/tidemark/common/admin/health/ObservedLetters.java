package io.tidemark.common.admin.health;

import org.jspecify.annotations.Nullable;

/**
 * The dead letters of a share group in one topic.
 *
 * @param groupId null if no group that the client may see has this topic
 * @param waiting how many at most were not sent back yet
 */
public record ObservedLetters(@Nullable String groupId, String topic, long waiting) {}
