/**
 * The events of a cluster, which the log {@code __cluster_metadata} and the snapshots consist of and which brokers
 * fetch. The messages are generated from {@code metadata.proto}, which documents each kind and each field and since
 * when it exists; docs/internals/metadata-records.md has the rules for extending them.
 * {@link io.tidemark.common.metadata.record.MetadataRecord} is one event, a
 * {@link io.tidemark.common.metadata.record.MetadataBatch} is decided and applied atomically.
 *
 * <p>An event describes what happened, never what should happen. The number of its kind never changes; a record of a
 * kind that this node does not know is parsed as one without an event and written again byte for byte, as are unknown
 * fields.
 *
 * <p><b>Threads.</b> Messages are immutable. {@link io.tidemark.common.metadata.record.RecordCodec} and the other
 * classes have no state and are safe on any thread. <b>Hostile bytes</b> cause only a
 * {@link io.tidemark.common.metadata.record.MalformedRecord}; no record is larger than
 * {@link io.tidemark.common.metadata.record.RecordCodec#MAX_RECORD_BYTES}.
 */
@NullMarked
package io.tidemark.common.metadata.record;

import org.jspecify.annotations.NullMarked;
