/**
 * The handlers of requests about groups: membership in all kinds of groups, and committed offsets, also those in
 * transactions. The groups' state is in {@code broker.group}; the handlers translate between the versions of the
 * protocol, and check the partitions of a request against the metadata.
 *
 * <p>{@link io.tidemark.broker.group.api.GroupService} joins the module to the node, and lists the handlers.
 *
 * <p><b>Threads.</b> A request starts on the shard of its connection, and is processed on the shard that owns the
 * group's coordinator.
 */
@NullMarked
package io.tidemark.broker.group.api;

import org.jspecify.annotations.NullMarked;
