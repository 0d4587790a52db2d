/**
 * What clients do, for people who ask: the traffic and the troubles of each connection, and who uses which topic. The
 * connection's shard owns all of it. A request costs a few stores; the rest is computed when somebody looks.
 */
@NullMarked
package io.tidemark.broker.net.activity;

import org.jspecify.annotations.NullMarked;
