/**
 * Writes the audit trail to its topic, on two paths.
 *
 * <pre>
 *   changes of the metadata:  the controller's batch -> ClusterImage.audit -> MetadataTrail -> partition 0
 *   all other events:         AuditRecorder -> EventQueue -> QueueWriter -> partitions 1 to 3
 * </pre>
 *
 * <p><b>Threads.</b> {@link io.tidemark.broker.audit.AuditRecorder} and its queues take events on any thread, and never
 * make it wait. The writers run on the shard that applies the metadata.
 */
@NullMarked
package io.tidemark.broker.audit;

import org.jspecify.annotations.NullMarked;
