/** Tests of the coordinator runtime, with a state machine that keeps words, on real logs on a simulated disk. */
@NullMarked
package io.tidemark.broker.coordinator;

import org.jspecify.annotations.NullMarked;
