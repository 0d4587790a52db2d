/**
 * The state of partitions: leader, ISR, eligible leader replicas, and assignment. It changes when brokers register,
 * stop or fail, when leaders propose ISRs, and when operators request elections and reassignments. All changes go
 * through one function, {@code PartitionRules}, so every change leaves a valid state:
 *
 * <pre>
 *   (partition, requested change, eligible brokers, the topic's configuration) --&gt; partition
 * </pre>
 *
 * <p><b>The ISR</b>: the requested one, within the replicas.
 *
 * <table>
 * <caption>Members</caption>
 * <tr><th>a member that is</th><th>stays</th></tr>
 * <tr><td>not registered, fenced, or leaving; or has the replica in a lost log directory</td><td>no</td></tr>
 * <tr><td>shutting down</td><td>only where no other member may lead</td></tr>
 * <tr><td>anything else</td><td>yes</td></tr>
 * </table>
 *
 * <p><b>The leader</b>: by the first row that applies, which also gives the new ISR. In rows 5 and 6 the leader may
 * lack acknowledged records.
 *
 * A damaged replica, which has all records but cannot read some batches below the high watermark, may lead only where
 * no intact replica of the same set may: the preferred leader and the present one included. The same holds for a
 * replica on a full disk; one whose disk was full, and has little room now, comes between both
 * ({@link io.tidemark.common.metadata.image.ReplicaFitness}).
 *
 * <table>
 * <caption>Elections</caption>
 * <tr><th></th><th>the new leader</th><th>if</th><th>the ISR</th><th>the ELR</th></tr>
 * <tr><td>1</td><td>the first replica</td><td>it was requested, is in the ISR and may lead</td><td>stays</td><td>by the rule below</td></tr>
 * <tr><td>2</td><td>the leader</td><td>it is in the ISR and may lead</td><td>stays</td><td>by the rule below</td></tr>
 * <tr><td>3</td><td>the first of the ISR, in the order of the replicas, that may lead; or else the leader, while it shuts down</td><td></td><td>stays</td><td>by the rule below</td></tr>
 * <tr><td>4</td><td>the first of the ELR that may lead; if all those have lost power, the one with the most complete log, or a replica that has more ({@code LongestLogElection})</td><td>no report of a log end is awaited; rows 5 and 6 do not apply meanwhile</td><td>it alone</td><td>the others</td></tr>
 * <tr><td>5</td><td>the last known leader, or a replica that continues its log ({@code LongestLogElection})</td><td>ISR and ELR are empty, the last known leader may lead, and no report of a log end is awaited</td><td>it alone</td><td>empty</td></tr>
 * <tr><td>6</td><td>the first replica that may lead; one that lost its log only where no other can</td><td>an operator requests an unclean election, or the topic allows it and the ISR is empty</td><td>it alone</td><td>empty</td></tr>
 * <tr><td>7</td><td>none</td><td></td><td>stays</td><td>by the rule below</td></tr>
 * </table>
 *
 * <p>A new leader starts a new leader epoch, and so does the removal of a replica. While there is no leader, the last
 * known leader is the previous one, if it is still a replica and has not lost its log directory; otherwise a replica
 * that leaves the ELR by an unclean stop while there is no last known leader, since its log may be complete, and no
 * other is known to have more records. After a recovery of the quorum the last leader is unknown; then the most complete
 * log leads ({@code LongestLogElection}), in place of rows 5 and 6.
 *
 * <p><b>The eligible leader replicas</b> (ELR, KIP-966): empty while the ISR has min.insync.replicas members. Below
 * that, all replicas that were in the ISR or in the ELR and are not in the ISR now. While the ISR is that small the
 * high watermark does not rise, so they have all records below it. A broker that stopped uncleanly leaves the ELR,
 * since it may lack its last records. This relies on three properties of leaders: a leader raises its high watermark
 * only while the ISR in its image has min.insync.replicas members; it takes a new ISR from its image, where the ISR
 * follows the configs that it was decided with; and its min.insync.replicas is no smaller than that of
 * {@code TopicReplicationConfig}, which does not count replicas that are being added, and never requires more replicas than there
 * are.
 *
 * <p><b>Reassignment</b> (KIP-455): ends as soon as all added replicas are in the ISR, and of the remaining replicas at
 * least min.insync.replicas, one of which may lead. Then the replicas to be removed are removed. It waits while only
 * damaged replicas would remain of an ISR with an intact one.
 *
 * <p><b>Sweeps</b> apply the rules to all partitions, in steps. While one removes a broker, the broker is in
 * {@link io.tidemark.controller.decision.DecisionContext#leaving}, so that no other decision adds it again.
 *
 * <p>Threads: a sweep and a decision belong to the thread that calls them, in production the controller's shard.
 * Nothing here blocks, logs, or reads a clock.
 */
@NullMarked
package io.tidemark.controller.decision.partition;

import org.jspecify.annotations.NullMarked;
