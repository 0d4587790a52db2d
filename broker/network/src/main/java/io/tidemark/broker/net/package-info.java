/**
 * The network of a broker's client listeners: connections, frames, memory limits and the order of responses.
 *
 * <pre>
 *   accept   -> {@link io.tidemark.broker.net.ClientListener}: within the connection limits? -> a shard's event loop
 *   bytes    -> {@link io.tidemark.broker.net.frame.FrameReceiver} -> frame -> RequestDispatch -> {@link io.tidemark.broker.net.RequestListener}
 *   response -> {@link io.tidemark.broker.net.ResponseOrder} -> bytes and file regions, in the order of the requests
 * </pre>
 *
 * <p><b>Threads.</b> A connection belongs to one shard at a time, and may {@linkplain io.tidemark.broker.net.affinity
 * move} to that of its partitions. Requests are passed on there, in the order of their bytes; a response may be given on
 * any thread.
 *
 * <p><b>Memory.</b> A frame takes {@linkplain io.tidemark.broker.net.memory memory} until it is decoded, or if it has
 * records, until they are written. While a connection waits for that memory, has too many pending requests or unwritten
 * records, or does not read its responses, the broker stops reading from it: the data stays in the socket buffers, and
 * TCP slows the client down. No request is refused, and no buffer grows. Memory that only a client can free, of long
 * polls and of responses that it does not read, is counted in
 * {@link io.tidemark.broker.net.ClientMemoryLimit}: above its limit, the connections that have made no progress for the
 * longest time are closed.
 *
 * <p><b>TLS.</b> Where the listener speaks it, a Netty handler decrypts and encrypts between the socket and the
 * connection. {@link io.tidemark.broker.net.ClientHandshake} authenticates the client by its certificate, a
 * login loop runs the handshake, and {@link io.tidemark.broker.net.WaitingResponses} reads records in pieces,
 * since the kernel cannot encrypt them.
 *
 * <p><b>Failures.</b> An invalid frame, a request that cannot be parsed, or a version that is not served closes the
 * connection, and {@link io.tidemark.broker.net.NetCounters} count the reasons. A client that sends an incomplete
 * frame and stops, or that is idle for too long, is disconnected too.
 *
 * <p><b>Subpackages.</b> This package builds on {@code admission}, {@code affinity}, {@code memory}, {@code frame} and
 * {@code security}, and {@code link}, the connections to other brokers, on the last two. None of them depends on this one.
 */
@NullMarked
package io.tidemark.broker.net;

import org.jspecify.annotations.NullMarked;
