/**
 * What a new cluster needs beside the segments to continue from remote storage alone: the topics with their configs, and
 * the offsets of groups in them.
 *
 * <p>{@link io.tidemark.broker.catalog.Catalog} reads and writes these objects, for nodes and for the commands of
 * {@code tidemark tier}. On each broker a {@link io.tidemark.broker.catalog.CatalogJob} keeps them current:
 * {@code TopicPublisher} on the broker with the lowest id, {@code OffsetPublisher} for its own coordinators, and
 * {@code DeletedTopics} for the topics whose deletion it has seen. Nothing is deleted only because the metadata lacks it:
 * that is also so in a new cluster that is about to be restored.
 *
 * <p>{@link io.tidemark.broker.catalog.StoreRegistration} decides whether the broker may write into the store at all. The
 * job renews it before each pass, and leaders check it before they claim a partition.
 *
 * <p>{@link io.tidemark.broker.catalog.RemoteStorage} connects the node's replicas with the store, and has the threads that wait for it.
 *
 * <p><b>Threads.</b> The job is owned by the shard that applies the metadata. Its parts block, and run on one I/O thread at
 * a time.
 */
@NullMarked
package io.tidemark.broker.catalog;

import org.jspecify.annotations.NullMarked;
