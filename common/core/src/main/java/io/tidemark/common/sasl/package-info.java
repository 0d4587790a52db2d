/**
 * Authentication by SASL, on both sides of a connection. The mechanisms themselves are those of kafka-clients; this
 * package configures them from a node's settings, and answers their questions about users.
 *
 * <pre>
 * a client logs in:     {@link io.tidemark.common.sasl.ServerMechanisms} of a listener -> {@link
 * io.tidemark.common.sasl.ServerLogin} -> one {@link io.tidemark.common.sasl.LoginProgress} for each token of the
 * client this node logs in:    {@link io.tidemark.common.sasl.NodeLogin} -> {@link
 * io.tidemark.common.sasl.LoginExchange} with another node
 * </pre>
 *
 * <p><b>Threads.</b> Mechanisms are safe on any thread, a single login is used by one thread at a time. A mechanism
 * says whether its logins may take long; those must not run on a shard. Those that may block, on a plug-in or on
 * Kerberos, run on {@link io.tidemark.common.sasl.LoginThreads} of their own.
 */
@NullMarked
package io.tidemark.common.sasl;

import org.jspecify.annotations.NullMarked;
