/**
 * {@code tidemark log scrub}: lets running nodes read their closed segments and repair damage, and shows the progress.
 *
 * <pre>
 *   ScrubCommand --NodeStatus with a ScrubRequest--> each node, until all are done
 *        `--> ClusterScrub (what is known of each node) --> ScrubReport
 * </pre>
 *
 * <p>Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.scrub;

import org.jspecify.annotations.NullMarked;
