/**
 * The access rules of requests for records and offsets: producing, fetching, and looking at logs.
 * {@link io.tidemark.broker.access.records.RecordAccessRules} lists them.
 *
 * <p><b>Threads.</b> As in {@link io.tidemark.broker.access}: pure functions. The rule of Fetch also keeps, for each
 * connection and on its shard, by which ACLs each fetch session was checked.
 */
@NullMarked
package io.tidemark.broker.access.records;

import org.jspecify.annotations.NullMarked;
