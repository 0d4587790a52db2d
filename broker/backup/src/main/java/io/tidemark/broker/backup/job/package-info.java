/**
 * Runs the work of backups and restores as jobs. A job has a thread that may block, and waits there for shards, other
 * brokers, the controllers and the store. Whoever has started it polls it, and it stops when the polls do.
 */
@NullMarked
package io.tidemark.broker.backup.job;

import org.jspecify.annotations.NullMarked;
