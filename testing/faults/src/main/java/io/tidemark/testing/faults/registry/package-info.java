/**
 * The schema registry under faults: a client for each node, in a thread of the harness, registers, deletes and reads
 * schemas. Each call becomes an operation of one history, which is checked after the run.
 */
@NullMarked
package io.tidemark.testing.faults.registry;

import org.jspecify.annotations.NullMarked;
