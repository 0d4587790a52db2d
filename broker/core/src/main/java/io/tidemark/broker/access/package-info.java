/**
 * The access control of client requests. With an authorizer it is a stage between the router and each handler, and
 * applies the handler's own {@link io.tidemark.broker.api.AccessRule}; without one there is no such stage.
 *
 * <pre>
 *   Granted       the handler gets the request as it is
 *   Refused       the client gets the error, the handler nothing
 *   Restricted    the handler gets the permitted part; the rule adds errors for the rest to the response,
 *                 and removes what the client may not see
 *   Unanswerable  the same, but the client awaits no response: its connection is closed
 * </pre>
 *
 * <p>Most rules are built from {@link io.tidemark.broker.access.ClusterRight},
 * {@link io.tidemark.broker.access.RequiredRights} and {@link io.tidemark.broker.access.NamedResourcesRule}.
 * {@code AuditLog} records refusals, and the permitted requests of handlers with an
 * {@link io.tidemark.broker.api.AuditRule}.
 *
 * <p><b>Threads.</b> Rules are called on the shard of the connection, and complete a response on the thread that gives
 * it. If the authorizer is a plug-in, both run on its threads instead, so a rule must not use state of a shard. A rule
 * may then be abandoned at any question, and be called again for the same request.
 */
@NullMarked
package io.tidemark.broker.access;

import org.jspecify.annotations.NullMarked;
