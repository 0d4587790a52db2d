/**
 * Voters at run time: adding and removing them, and their progress (KIP-853, 836).
 *
 * <p>The voters are recorded twice. Raft's configuration is authoritative; it is in the log, in raft's own entries. The
 * image has an event for each voter with the directory id that it was added with, so that all nodes have the
 * controllers' addresses and a voter that lost its disk is detected. The second follows from the first:
 *
 * <pre>
 *   AddRaftVoter ----&gt; {@link io.tidemark.controller.membership.VoterChanges} --&gt; raft's configuration ({@link io.tidemark.controller.membership.QuorumMembers})
 *                                                         |
 *   image &lt;-- VoterAdded, VoterRemoved &lt;-- {@link io.tidemark.controller.membership.VoterRegistrar}, on each check
 * </pre>
 *
 * <p>After a crash between the two, the next active controller's first check writes the missing records.
 *
 * <p><b>Threads.</b> Everything here belongs to the controller's shard; results from raft are passed to it as tasks.
 */
@NullMarked
package io.tidemark.controller.membership;

import org.jspecify.annotations.NullMarked;
