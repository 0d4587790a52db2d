/**
 * The command {@code tidemark quickstart}: starts three nodes of this distribution as processes, writes a sample of
 * real records with Kafka's own client, kills a leader half way, reads all records back and compares them.
 * {@link io.tidemark.deploy.quickstart.QuickstartSteps} has all steps in order; read it first. The command's thread
 * does everything except the producer's callbacks, which {@link io.tidemark.deploy.quickstart.Acknowledgements}
 * handles. Each wait has a time limit, and its error message names what was missing.
 */
@NullMarked
package io.tidemark.deploy.quickstart;

import org.jspecify.annotations.NullMarked;
