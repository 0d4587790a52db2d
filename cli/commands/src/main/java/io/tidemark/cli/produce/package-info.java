/**
 * {@code tidemark produce}: sends the lines of stdin as records. The command's main thread reads lines and passes
 * records to the producer, whose own thread sends them and counts the acknowledgements. The producer's
 * {@code buffer.memory} bounds the bytes in between, and {@code RecordSender} the number of records, so an input may be
 * larger than the heap. For a compacted topic, the main thread holds a bounded number of records back while it
 * searches for their keys.
 */
@NullMarked
package io.tidemark.cli.produce;

import org.jspecify.annotations.NullMarked;
