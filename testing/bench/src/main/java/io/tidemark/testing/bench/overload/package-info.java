/**
 * Overloads three nodes with real clients. An {@code OverloadCase} names the clients and the cluster, and makes one
 * {@code OverloadRun} on each product. The main thread owns a run; the light writer and the proxies have their own.
 */
@NullMarked
package io.tidemark.testing.bench.overload;

import org.jspecify.annotations.NullMarked;
