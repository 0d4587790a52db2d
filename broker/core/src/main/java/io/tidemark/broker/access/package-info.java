/**
 * The access control of client requests. It stands between the router and the handlers, which know nothing of it:
 *
 * <pre>
 * api.ApiRouter -> {@link io.tidemark.broker.access.AccessControl} -> {@link io.tidemark.broker.access.AccessRule} of
 * the key {@link io.tidemark.broker.access.AccessDecision.Granted}    -> the handler gets the request as it is {@link
 * io.tidemark.broker.access.AccessDecision.Refused}    -> the client gets the error, the handler nothing {@link
 * io.tidemark.broker.access.AccessDecision.Restricted} -> the handler gets the permitted part, and the rule completes
 * the response: with errors for the rest, and without what the client may not see {@link
 * io.tidemark.broker.access.AccessDecision.Unanswerable} -> the same, but the client awaits no response: its connection
 * is closed
 * </pre>
 *
 * <p>{@link io.tidemark.broker.access.AuditLog} logs refusals, and permitted requests that change the cluster. Rules
 * for the keys are in the packages below; most are built from {@link io.tidemark.broker.access.RequiredRights} and
 * {@link io.tidemark.broker.access.NamedResourcesRule}.
 *
 * <p>Each served key has exactly one rule, so a new handler cannot be forgotten: without a rule the node does not
 * start.
 *
 * <p><b>Threads.</b> Rules are pure functions. They are called on the shard of the connection, and complete a response
 * on the thread that gives it.
 */
@NullMarked
package io.tidemark.broker.access;

import org.jspecify.annotations.NullMarked;
