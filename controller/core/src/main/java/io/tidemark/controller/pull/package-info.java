/**
 * Serves committed metadata from the active controller to brokers, which pull the entries after their image with a
 * long poll.
 *
 * <pre>
 *   committed entries --> {@link io.tidemark.controller.pull.MetadataPullService} --> CommittedTail (the newest entries, shared by all answers)
 *   PullRequest       --> behind the tail? yes --> SnapshotSession: the committed image as a stream, in pieces
 *                                          no  --> entries that follow, or a wait for the next commit
 * </pre>
 *
 * <p>Every controller maintains the tail, so that it can serve pulls as soon as it becomes active; only the active one
 * responds with metadata. Only committed entries are sent. When a response with entries or with a chunk of a snapshot
 * is lost, the broker requests it again by its offset or position.
 *
 * <p><b>Bounds.</b> The bytes and the number of the entries in the tail, the held pulls (one per connection), the
 * snapshots that are being sent (one per node) and the nodes whose progress is tracked: each limit is a named
 * constant.
 *
 * <p><b>Threads.</b> Everything here is confined to the controller's shard; the longest task is the encoding of one
 * chunk of a snapshot.
 */
@NullMarked
package io.tidemark.controller.pull;

import org.jspecify.annotations.NullMarked;
