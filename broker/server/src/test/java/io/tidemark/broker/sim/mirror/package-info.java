/**
 * Simulates two clusters of {@link io.tidemark.broker.sim} on one scheduler, with the product's copies and decisions of
 * mirrors. Each cluster has its own network, and a third one links them.
 *
 * <pre>
 *   SiteWriter --> source's replicas --> SourceEndpoint --link--> MirrorCopies --> copy's replicas
 *       |                                                              |                 |
 *       |                                                        MirrorOperator          v
 *       +--------> BatchLedger --------------------------------------------------> CopyInvariants
 * </pre>
 *
 * <p>Modelled instead of the product's: the source's handlers of requests, transaction coordinators, the
 * synchronization of topics, and the command.
 */
@NullMarked
package io.tidemark.broker.sim.mirror;

import org.jspecify.annotations.NullMarked;
