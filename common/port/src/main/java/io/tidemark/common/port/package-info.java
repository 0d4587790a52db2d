/**
 * The ports to the outside: clock, threads, randomness, disk and fault handler, each an interface that is passed in.
 * All other code is a function of its inputs, so that a simulation can replay a whole cluster from one seed. The real
 * ports are in {@code io.tidemark.common.system}, and the simulated ones in {@code io.tidemark.sim}.
 */
@NullMarked
package io.tidemark.common.port;

import org.jspecify.annotations.NullMarked;
