/**
 * The node's HTTP server and its two uses: {@code HttpListener} passes authenticated calls to an {@code
 * HttpApplication}, and {@code MonitoringServer} serves metrics and health. Each has its own {@code HttpServer}, with a
 * port, limits and an event loop that owns all its state, so neither delays the other, and nothing runs on a shard.
 *
 * <p>{@code HttpEndpoint} reads the listener's address, and chooses the Kafka listener whose security applies. An
 * {@code HttpConnection} serves one request at a time: its head passes {@code RequestHead}, and on the listener {@code
 * BrowserGuard} and {@code HttpLogins}, before any of its body is buffered.
 *
 * <p>What may block runs on pools: TLS handshakes and {@code CredentialCheck} on {@code http-login}, the sources of
 * {@code MetricCollector} on {@code metrics}, and the check for {@code /health/ready} on {@code readiness}.
 */
@NullMarked
package io.tidemark.broker.http;

import org.jspecify.annotations.NullMarked;
