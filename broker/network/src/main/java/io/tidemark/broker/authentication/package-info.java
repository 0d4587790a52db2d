/**
 * The authentication of clients: which requests a connection may send until its client has logged in by SASL, and when
 * the client has to log in again (KIP-43, KIP-152, KIP-368).
 *
 * <pre>
 *   frame -> {@code broker.net} -> {@link io.tidemark.broker.authentication.ConnectionAuthentication}
 *     -> {@link io.tidemark.broker.authentication.AuthenticationStep}: respond, evaluate a token, or refuse the client
 * </pre>
 *
 * <p>The state of a connection is a pure state machine: it does no I/O and computes nothing expensive, but says what is
 * to be done next. The mechanisms are in {@code common.sasl}.
 *
 * <p><b>Threads.</b> A connection's state is owned by its shard. {@link
 * io.tidemark.broker.authentication.ListenerAuthentication} is immutable.
 */
@NullMarked
package io.tidemark.broker.authentication;

import org.jspecify.annotations.NullMarked;
