package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.ResolvedExpression;
import org.jspecify.annotations.Nullable;

/**
 * What a request says of its member.
 *
 * @param replaced the id under which a static member was known that returns with another one; null otherwise
 * @param found the topics that match the member's regular expression; null if it has none
 * @param owned the partitions that it says it has; null if these are the same as in its last request
 */
record MemberUpdate(String memberId, @Nullable String replaced, ConsumerMember member,
        @Nullable ResolvedExpression found, @Nullable PartitionSet owned) {}
