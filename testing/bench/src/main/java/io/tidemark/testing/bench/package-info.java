/**
 * Benchmarks, run by {@code scripts/bench} and never by the build: each {@code *Bench} class has a main method that
 * prints one JSON object. The other classes are shared by the benchmarks. The main thread does the measured work; a
 * class that starts another thread documents it.
 */
@NullMarked
package io.tidemark.testing.bench;

import org.jspecify.annotations.NullMarked;
