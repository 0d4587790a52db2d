/**
 * Reads a partition by offset, as one reply or as server-sent events, streams a whole topic, and renders records as JSON, also
 * for queues. A reader's whole state is its offsets, which the client has. Workers decode and render; the event loop owns
 * what waits.
 */
@NullMarked
package io.tidemark.broker.rest.read;

import org.jspecify.annotations.NullMarked;
