/**
 * What listeners and links share for TLS and SASL: the node's stores and logins, the causes of failed handshakes, and
 * the log of refused connections. Safe on any thread.
 */
@NullMarked
package io.tidemark.broker.net.security;

import org.jspecify.annotations.NullMarked;
