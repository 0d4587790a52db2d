/**
 * The load of a run: Kafka's own clients that send, read, commit and change topics, and write each operation into the
 * history when it begins and when it ends.
 *
 * <p>A {@link io.tidemark.cli.verify.workload.ClientLoop} has a thread and runs one
 * {@link io.tidemark.cli.verify.workload.ClientSession} after the other. A session is one client of the history, with
 * Kafka clients of its own. It ends after a while, or when its Kafka client cannot go on, and the next one begins with
 * a new number. Producers report results on threads of their own.
 *
 * <p>The result of an operation follows from the contract of Kafka's client alone
 * ({@link io.tidemark.cli.verify.workload.ClientFailures}): what may have reached a broker is unknown unless the broker
 * has confirmed it.
 */
@NullMarked
package io.tidemark.cli.verify.workload;

import org.jspecify.annotations.NullMarked;
