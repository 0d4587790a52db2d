package io.tidemark.common.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.common.wire.HostileFrames.Hostile;
import io.tidemark.common.wire.MalformedFrame.Reason;
import io.tidemark.sim.Campaign;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that any bytes give either a message, which must equal that of kafka-clients, or a {@link MalformedFrame}, at a
 * bounded cost. Decodes a sample; the campaign decodes ten million frames.
 */
@Tag(Campaign.SIMULATIONS)
class HostileBytesTest {
    private static final int SAMPLE = 100_000;
    private static final int CAMPAIGN = 10_000_000;
    /** The maximum that {@link AllocationBoundTest} measures, rounded up; {@link WireLimits} bounds it by values. */
    private static final int BYTES_PER_BYTE = 160;
    private static final int BYTES_PER_FRAME = 16 << 10;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Map<Reason, Integer> rejected = new EnumMap<>(Reason.class);
    private int accepted;
    private int unserved;
    private long mostAllocated;
    private long slowestNs;

    @Test
    void anyBytesAreAMessageOrATypedError() {
        int inputs = Campaign.isRunning() ? CAMPAIGN : SAMPLE;
        HostileFrames frames = new HostileFrames(2026);
        long startNs = System.nanoTime();
        for (int i = 0; i < inputs; i++) {
            tryOne(frames.next());
        }
        Duration took = Duration.ofNanos(System.nanoTime() - startNs);
        System.out.printf(
                "%,d hostile frames in %d s: %,d accepted, %,d not served, rejected %s;"
                        + " at most %,d bytes allocated and %,d us for one%n",
                inputs, took.toSeconds(), accepted, unserved, rejected, mostAllocated, slowestNs / 1_000);
        assertThat(accepted).isPositive();
        assertThat(rejected).containsKeys(Reason.TRUNCATED, Reason.LENGTH, Reason.CONTENT);
    }

    private void tryOne(Hostile hostile) {
        ByteBuf frame = Unpooled.wrappedBuffer(hostile.bytes());
        long startNs = System.nanoTime();
        Object decoded = decode(hostile.of(), frame);
        slowestNs = Math.max(slowestNs, System.nanoTime() - startNs);
        // Measured on the second call, since the first may load classes.
        long before = threads.getCurrentThreadAllocatedBytes();
        decode(hostile.of(), frame);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        mostAllocated = Math.max(mostAllocated, allocated);
        if (allocated > (long) BYTES_PER_BYTE * hostile.bytes().length + BYTES_PER_FRAME) {
            throw new AssertionError(allocated + " bytes allocated for " + hostile.bytes().length + " of "
                    + hostile.of());
        }
        if (frame.refCnt() != 1 || frame.readerIndex() != 0) {
            throw new AssertionError("the frame is not as it was");
        }
        compareWithKafka(hostile, decoded);
    }

    /** Returns a message, a request that is not served, or the reason for a malformed frame. */
    private static Object decode(MessageVersion of, ByteBuf frame) {
        try {
            return of.isRequest()
                    ? new RequestDecoder(WireLimits.REQUESTS, TestVersions.ALL).decode(frame)
                    : new ResponseDecoder(WireLimits.RESPONSES).decode(of.apiKey(), of.version(), frame);
        } catch (MalformedFrame e) {
            return e.reason();
        }
    }

    private void compareWithKafka(Hostile hostile, Object decoded) {
        switch (decoded) {
            case DecodedRequest.Request request -> {
                accepted++;
                MessageVersion as = new MessageVersion(request.apiKey(), true, request.version());
                expectSame(request.body(), as, hostile.bytes());
            }
            case DecodedResponse response -> {
                accepted++;
                expectSame(response.body(), versioned(hostile.of(), response.version()), hostile.bytes());
            }
            case Reason reason -> {
                rejected.merge(reason, 1, Integer::sum);
                expectRefused(reason, hostile);
            }
            default -> unserved++;
        }
    }

    private static MessageVersion versioned(MessageVersion of, short version) {
        return new MessageVersion(of.apiKey(), of.isRequest(), version);
    }

    private static void expectSame(ApiMessage ours, MessageVersion of, byte[] bytes) {
        ApiMessage kafkas = Decoding.byKafka(of, bytes);
        // Compared as text as well, since a field may be NaN, which does not equal itself.
        if (!ours.equals(kafkas) && !ours.toString().equals(kafkas.toString())) {
            throw new AssertionError(of + " reads otherwise than kafka-clients: " + ours + kafkas);
        }
    }

    /**
     * kafka-clients must fail to read the same frames or to write them again, except for lengths of 2^31 and more, which
     * it treats as null.
     */
    private static void expectRefused(Reason reason, Hostile hostile) {
        byte[] bytes = hostile.bytes();
        if (reason == Reason.LENGTH || bytes.length < Long.BYTES) {
            return;
        }
        ByteBuffer header = ByteBuffer.wrap(bytes);
        MessageVersion of = hostile.of().isRequest()
                ? new MessageVersion(ApiKeys.forId(header.getShort()), true, header.getShort())
                : versioned(hostile.of(), answeredVersion(hostile));
        try {
            Message read = of.newHeader();
            read.read(new ByteBufferAccessor(ByteBuffer.wrap(bytes)), of.headerVersion());
            Frames.byKafka(of, read, Decoding.byKafkaInTagOrder(of, bytes));
        } catch (RuntimeException e) {
            return;
        }
        throw new AssertionError(of + " is refused for " + reason + ", by us alone");
    }

    /** The version of a response, which is 0 for ApiVersions with the error UNSUPPORTED_VERSION. */
    private static short answeredVersion(Hostile hostile) {
        ByteBuffer bytes = ByteBuffer.wrap(hostile.bytes());
        boolean refusal = hostile.of().apiKey() == ApiKeys.API_VERSIONS && bytes.remaining() >= 6
                && bytes.getShort(4) == Errors.UNSUPPORTED_VERSION.code();
        return refusal ? 0 : hostile.of().version();
    }
}
