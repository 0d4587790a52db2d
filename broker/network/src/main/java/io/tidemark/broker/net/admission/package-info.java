/**
 * Decides whether a listener accepts a new connection: the limits on open connections and on the rate of new ones, in
 * total, per listener and per address. Beyond the limits there is a reserve for brokers and for
 * {@code tidemark cluster status}. Shared by all shards, and consulted only when a connection opens or closes.
 */
@NullMarked
package io.tidemark.broker.net.admission;

import org.jspecify.annotations.NullMarked;
