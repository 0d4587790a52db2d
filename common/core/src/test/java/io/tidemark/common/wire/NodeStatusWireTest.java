package io.tidemark.common.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.wire.DecodedRequest.NodeStatus;
import io.tidemark.common.wire.MalformedFrame.Reason;
import java.util.Arrays;
import java.util.Collections;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests the frames of NodeStatus, whose bytes a health check without a protobuf parser relies on. */
class NodeStatusWireTest {
    private static final NodeStatusRequest REQUEST = NodeStatusRequest.newBuilder().setIncludeCluster(true)
            .addTopics("orders").build();

    private final RequestDecoder decoder = new RequestDecoder(WireLimits.REQUESTS, (_, _) -> false);

    private static ByteBuf frame(int version, byte[] body) {
        return Unpooled.buffer().writeShort(NodeStatusApi.KEY).writeShort(version).writeInt(7).writeShort(1)
                .writeByte('c').writeBytes(body);
    }

    @Test
    void theReversalOfTwentyThousandTopicsFits() {
        UuidValue id = UuidValue.newBuilder().setHigh(-1).setLow(-1).build();
        NodeStatusRequest request = reversal(20_000,
                MirroredTopicChanged.newBuilder().setTopicId(id).setSourceTopicId(id).setEra(2).build());
        assertThat(decoder.decode(frame(0, request.toByteArray()))).isEqualTo(new NodeStatus(7, request));
    }

    @Test
    void aLargeRequestMustBeAboutAMirrorAndHaveFewObjects() {
        assertMalformed(
                frame(0, reversal(NodeStatusParser.MAX_OBJECTS, MirroredTopicChanged.getDefaultInstance())
                        .toByteArray()),
                Reason.FRAME_TOO_LARGE);
        assertMalformed(frame(0, REQUEST.toBuilder()
                .addTopics("x".repeat(NodeStatusApi.MAX_STATUS_REQUEST_BYTES)).build().toByteArray()),
                Reason.FRAME_TOO_LARGE);
    }

    private static NodeStatusRequest reversal(int topics, MirroredTopicChanged each) {
        NodeStatusRequest.Builder request = NodeStatusRequest.newBuilder();
        request.getMirrorBuilder().getChangeBuilder().getCreateBuilder()
                .addAllReversedTopics(Collections.nCopies(topics, each));
        return request.build();
    }

    @Test
    void requestIsDecodedInItsOwnAndInNewerVersions() {
        for (int version : new int[] {0, 1, Short.MAX_VALUE})
            assertThat(decoder.decode(frame(version, REQUEST.toByteArray())))
                    .isEqualTo(new NodeStatus(7, REQUEST));
        assertThat(decoder.decode(frame(0, new byte[0])))
                .isEqualTo(new NodeStatus(7, NodeStatusRequest.getDefaultInstance()));
    }

    @Test
    void malformedRequestIsAMalformedFrame() {
        assertMalformed(frame(-1, REQUEST.toByteArray()), Reason.CONTENT);
        assertMalformed(frame(0, new byte[] {0x12, 0x7f, 'x'}), Reason.CONTENT);
        assertMalformed(frame(0, new byte[NodeStatusApi.MAX_REQUEST_BYTES]), Reason.FRAME_TOO_LARGE);
        assertMalformed(frame(0, new byte[0]).writerIndex(10), Reason.TRUNCATED);
    }

    private void assertMalformed(ByteBuf frame, Reason reason) {
        assertThatThrownBy(() -> decoder.decode(frame)).isInstanceOfSatisfying(MalformedFrame.class,
                malformed -> assertThat(malformed.reason()).isEqualTo(reason));
    }

    @Test
    void anyBytesAreARequestOrAMalformedFrame() {
        Random random = new Random(19);
        int accepted = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] body = Arrays.copyOf(REQUEST.toByteArray(), 1 + random.nextInt(40));
            body[random.nextInt(body.length)] = (byte) random.nextInt();
            try {
                assertThat(decoder.decode(frame(0, body))).isInstanceOf(NodeStatus.class);
                accepted++;
            } catch (MalformedFrame expected) {
                assertThat(expected.reason()).isEqualTo(Reason.CONTENT);
            }
        }
        assertThat(accepted).isBetween(1, 19_999);
    }

    @Test
    void responseOfAReadyNodeBeginsWithTheBytesOfTheHealthCheck() {
        byte[] ready = encode(NodeStatusResponse.newBuilder().setReady(true).setNodeId(3));
        assertThat(ready).startsWith(0, 0, 0, ready.length - 4, 0, 0, 0, 7, 0x08, 0x01);
        byte[] notReady = encode(NodeStatusResponse.newBuilder().addNotReadyBecause("x").setNodeId(3));
        assertThat(notReady).startsWith(0, 0, 0, notReady.length - 4, 0, 0, 0, 7, 0x12, 0x01);
    }

    private static byte[] encode(NodeStatusResponse.Builder response) {
        return Frames.joined(new ResponseEncoder(UnpooledByteBufAllocator.DEFAULT).encode(7,
                new NodeStatusBody(StatusParts.EMPTY.with(response.build()).all())));
    }
}
