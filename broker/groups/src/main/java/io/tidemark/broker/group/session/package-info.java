/**
 * The sessions of members in consumer, share and streams groups, and the removal of members that do not meet a deadline.
 * Each kind of group extends {@link io.tidemark.broker.group.session.Departures} with the records that remove a member,
 * and {@link io.tidemark.broker.group.session.MemberSessions} if it keeps more in memory.
 *
 * <p><b>Threads.</b> Called on the shard of the group's partition, during steps.
 */
@NullMarked
package io.tidemark.broker.group.session;

import org.jspecify.annotations.NullMarked;
