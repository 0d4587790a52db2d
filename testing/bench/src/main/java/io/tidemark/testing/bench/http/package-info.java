/**
 * The parts of the benchmark of records over HTTP. They start nodes as processes, and call them on plain sockets, so that the
 * client takes little of the processors.
 */
@NullMarked
package io.tidemark.testing.bench.http;

import org.jspecify.annotations.NullMarked;
