/**
 * The node's HTTP listener, which passes authenticated calls to an {@code HttpApplication}.
 *
 * <p>{@code HttpEndpoint} reads the address from the configuration, and chooses the Kafka listener whose security
 * applies. {@code HttpListener} accepts connections. An {@code HttpConnection} serves one request at a time: its head
 * passes {@code RequestHead}, {@code BrowserGuard} and {@code HttpLogins} before any of its body is buffered.
 *
 * <p>One event loop, {@code http-0}, owns all state, so nothing here runs on a shard of partitions. TLS handshakes and
 * {@code CredentialCheck} run on the pool {@code http-login}.
 */
@NullMarked
package io.tidemark.broker.http;

import org.jspecify.annotations.NullMarked;
