/**
 * A broker's part in the recovery of a lost quorum: its copy of the metadata, the files that it shares with
 * {@code tidemark quorum recover}, and what it reports until an operator confirms the result. The shard that applies
 * the metadata decides when a copy is due, and an I/O thread writes it.
 */
@NullMarked
package io.tidemark.broker.recovery;

import org.jspecify.annotations.NullMarked;
