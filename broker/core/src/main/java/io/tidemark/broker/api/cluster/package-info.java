/**
 * The handlers of requests about the cluster: metadata, topics, configs, quotas and log directories.
 * Most read the broker's own metadata image. Changes are forwarded to the active controller
 * ({@link io.tidemark.broker.api.cluster.ForwardedApis}), except the levels of this broker's loggers.
 *
 * <p><b>Threads.</b> Handlers that read the image respond immediately on the shard of the connection. The
 * controller's response, and the results of log directories, arrive on other threads.
 */
@NullMarked
package io.tidemark.broker.api.cluster;

import org.jspecify.annotations.NullMarked;
