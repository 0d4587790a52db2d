package io.tidemark.replication.tier;

import org.jspecify.annotations.Nullable;

/**
 * What a leader knows of the remote part of its log.
 *
 * @param remote what is in the store; null until the leader has read it
 * @param pendingBytes the size of the closed segments that are not there yet
 * @param problem why its last request to the store has failed; null if it has not
 */
public record TierStatus(@Nullable RemoteLog remote, long pendingBytes, @Nullable String problem) {}
