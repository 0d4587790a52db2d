/**
 * The access rules of requests about groups and their offsets. {@link
 * io.tidemark.broker.group.access.GroupAccessRules} lists them.
 *
 * <p><b>Threads.</b> As in {@link io.tidemark.broker.access}: pure functions.
 */
@NullMarked
package io.tidemark.broker.group.access;

import org.jspecify.annotations.NullMarked;
