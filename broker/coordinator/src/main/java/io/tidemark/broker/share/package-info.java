/**
 * Share groups (KIP-932): what the parts of a broker that serve them know of each other. The members of a group are in
 * {@code broker.group.share}; the records that they have are with the partition's leader, in
 * {@code broker.share.partition}; the state of each record is stored by the share coordinators, in
 * {@code broker.share.state}.
 *
 * <pre>
 *   ShareGroupHeartbeat -> the group's coordinator --which partitions--> initializes their state
 *   ShareFetch, ShareAcknowledge -> the partition's leader --the states of the records--> {@link io.tidemark.broker.share.ShareStateStore}
 *                                            |                                                  -> __share_group_state
 *                                            +--those that nobody can process--> {@link io.tidemark.broker.share.DeadLetters}
 * </pre>
 */
@NullMarked
package io.tidemark.broker.share;

import org.jspecify.annotations.NullMarked;
