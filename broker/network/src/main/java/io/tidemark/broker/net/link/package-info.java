/**
 * Connections that this broker opens to other brokers. Fetchers and coordinators send requests on a
 * {@link io.tidemark.broker.net.link.RequestLink}, which a simulation can replace. A link belongs to one shard, and
 * is connected once the TLS handshake and the login that the listener between brokers requires are complete.
 *
 * <p>Only the fetchers of followers use a link directly. All other requests wait in a
 * {@link io.tidemark.broker.net.link.RequestQueue}, and a {@link io.tidemark.broker.net.link.LinkPool} keeps those of
 * this cluster.
 */
@NullMarked
package io.tidemark.broker.net.link;

import org.jspecify.annotations.NullMarked;
