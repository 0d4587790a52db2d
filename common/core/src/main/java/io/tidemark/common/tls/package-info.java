/**
 * TLS for connections of clients, brokers and controllers: Kafka's {@code ssl.*} settings, the key and trust stores,
 * and their exchange while the node runs.
 *
 * <pre>
 *   configuration -> {@link io.tidemark.common.tls.TlsSettings} -> {@link io.tidemark.common.tls.LoadedStores}
 *                 -> {@link io.tidemark.common.tls.TlsContexts} -> a Netty handler for each new connection
 * </pre>
 *
 * {@link io.tidemark.common.tls.ListenerTls} has the contexts of one listener that are in use, and
 * {@link io.tidemark.common.tls.NodeTls} those of all listeners of a node.
 * {@link io.tidemark.common.tls.CertificateMonitor} reports when their certificates expire.
 *
 * <p><b>Threads.</b> Loading and exchanging stores reads files and blocks, so it runs on the I/O pool; everything else
 * is safe on any thread. An open connection keeps the certificate that it began with.
 */
@NullMarked
package io.tidemark.common.tls;

import org.jspecify.annotations.NullMarked;
