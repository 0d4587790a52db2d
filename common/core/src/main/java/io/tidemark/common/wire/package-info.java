/**
 * The wire codec converts between Kafka's frames and kafka-clients' generated messages, over Netty buffers, without
 * copying records. It handles only bytes and messages; connections, channels and handlers are elsewhere.
 *
 * <pre>
 *   bytes in  -> {@link io.tidemark.common.wire.Framer} -> a frame's ByteBuf
 *             -> {@link io.tidemark.common.wire.RequestDecoder} -> DecodedRequest (body borrows the frame)
 *   response  -> {@link io.tidemark.common.wire.ResponseEncoder} -> OutgoingFrame: Bytes, Records, Bytes ...
 * </pre>
 *
 * A node that sends requests, such as a follower to its leader, uses {@link io.tidemark.common.wire.RequestEncoder} and
 * {@link io.tidemark.common.wire.ResponseDecoder}.
 *
 * <p><b>Frequent messages.</b> A follower's fetch, and the responses to Fetch and Produce, are written by a
 * {@link io.tidemark.common.wire.PlainFormat} if they have none of the rare fields. The messages of a round of replication
 * are also read that way, and their objects are used again ({@link io.tidemark.common.wire.MessagePool}). They remain
 * Kafka's classes, so no other code has a second path for them.
 *
 * <p><b>Threads.</b> Encoders, the framer, the limits and decoders without a pool are immutable and safe on any thread. A
 * {@link io.tidemark.common.wire.ByteBufReadable}, a {@link io.tidemark.common.wire.ByteBufWritable} and an
 * {@link io.tidemark.common.wire.OutgoingFrame} belong to the thread that created them, which is the shard of the
 * connection.
 *
 * <p><b>Buffers.</b> The owner of a frame releases it; a decoder neither retains nor releases it and does not change
 * its indexes. Records and other {@code ByteBuffer} fields of a decoded message are views of the frame's memory: the
 * owner releases the frame after the last use of the message, and copies what is needed longer. An
 * {@link io.tidemark.common.wire.OutgoingFrame} owns its parts; it, or the writer that took the parts, releases each of
 * them once. Allocators are passed in and need not be pooled.
 *
 * <p><b>Hostile bytes.</b> For malformed bytes a decoder throws only {@link io.tidemark.common.wire.MalformedFrame}.
 * The memory and the processor time that one frame can cost are bounded by {@link io.tidemark.common.wire.WireLimits},
 * whose documentation has the formula. The generated code of kafka-clients 4.4.0 has limits of its own (an array has no
 * more elements than bytes are left, and at most 1,000,000; slots for at most 1,000 elements are allocated at first; at
 * most 10,000 tagged fields), but per array: ours are per frame. The schema, not the bytes, determines how deep a
 * message is nested, at most eleven levels of structs, arrays and tagged sections: no type contains itself.
 */
@NullMarked
package io.tidemark.common.wire;

import org.jspecify.annotations.NullMarked;
