/**
 * {@code tidemark adopt}: takes over the directories of a stopped Kafka cluster. Everything runs on the command's
 * thread, and each node sees only its own disks.
 *
 * <p>{@code KafkaMetadataLog} reads a node's copy of Kafka's metadata into {@code KafkaMetadata}. That, and the ends of
 * the node's replicas, make its {@code NodeReport}. {@code AdoptionPlan} is a function of all reports, so every node
 * computes the same first image. {@code NodeDirectories} makes the changes on disk, and {@code Adoption} orders the
 * steps.
 *
 * <p>Three rules keep the metadata from diverging. A node shuts Kafka out before it writes its report. It accepts only
 * a set of reports that describes its own disks as they are. And controllers connect only if their plans have the same
 * id. So a quorum consists of voters that have each confirmed that its image is at least as new as their own log, and
 * a majority of those logs has all that Kafka committed.
 */
@NullMarked
package io.tidemark.deploy.adopt;

import org.jspecify.annotations.NullMarked;
