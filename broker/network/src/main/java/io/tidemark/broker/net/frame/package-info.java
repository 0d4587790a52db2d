/**
 * Assembles length-prefixed frames from the bytes of a socket, for the requests of clients and the responses of other
 * brokers. Each connection has its own receiver, which its shard owns.
 */
@NullMarked
package io.tidemark.broker.net.frame;

import org.jspecify.annotations.NullMarked;
