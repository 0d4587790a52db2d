/**
 * Authorization: who may do what in the cluster, by the access rules (ACLs) of its metadata. Brokers use it for their
 * clients' requests, controllers for the nodes that connect to them.
 *
 * <p><b>Threads.</b> An {@link io.tidemark.common.access.Authorizer} is immutable, and can be used on any thread.
 */
@NullMarked
package io.tidemark.common.access;

import org.jspecify.annotations.NullMarked;
