/**
 * The handlers of requests about authentication and access. On listeners without authentication, SASL requests get the
 * errors that Kafka returns there; in a cluster without an authorizer, so do requests about ACLs.
 *
 * <p>The handlers have no state of their own. They respond immediately on the shard of the connection, except for
 * changes of ACLs, which the active controller decides about.
 */
@NullMarked
package io.tidemark.broker.api.security;

import org.jspecify.annotations.NullMarked;
