/**
 * The parts of {@code scripts/bench mirror}: the same topic of Apache Kafka is copied into the same three nodes by a
 * mirror and by MirrorMaker 2, in turns. Everything runs on the part's main thread.
 */
@NullMarked
package io.tidemark.testing.bench.mirror;

import org.jspecify.annotations.NullMarked;
