/**
 * Connects to the source of a mirror with the mirror's TLS and SASL settings. Those come from a client, so
 * {@code SourceSettings} admits only what is listed. Credentials are loaded on a pool; a shard owns each connection.
 */
@NullMarked
package io.tidemark.broker.mirror.client;

import org.jspecify.annotations.NullMarked;
