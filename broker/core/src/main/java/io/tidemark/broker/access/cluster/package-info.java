/**
 * The access rules of requests about the cluster: topics, configs, quotas, users, ACLs, log directories and the quorum.
 * {@link io.tidemark.broker.access.cluster.ClusterAccessRules} lists them. Most keys need one right to the whole
 * cluster; the others are in classes of their own.
 *
 * <p>Where a client may not describe a topic, the response does not tell whether there is one.
 *
 * <p><b>Threads.</b> As in {@link io.tidemark.broker.access}: pure functions.
 */
@NullMarked
package io.tidemark.broker.access.cluster;

import org.jspecify.annotations.NullMarked;
