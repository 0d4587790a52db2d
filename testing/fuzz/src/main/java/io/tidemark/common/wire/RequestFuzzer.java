package io.tidemark.common.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.MessageUtil;

/** Request frames: we read what kafka-clients reads, and our encoder writes it back. */
public final class RequestFuzzer implements FuzzTarget {
    private final RequestDecoder decoder = new RequestDecoder(WireLimits.REQUESTS, TestVersions.ALL);
    private final RequestEncoder encoder = new RequestEncoder(new UnpooledByteBufAllocator(false));

    @Override
    public List<byte[]> validInputs() {
        Stream<byte[]> ofKafka = MessageVersion.all().stream().filter(MessageVersion::isRequest)
                .map(of -> Frames.byKafka(of, of.header(1, "client"),
                        new RandomMessages(of.seed()).next(of)));
        return Stream
                .concat(ofKafka,
                        NodeStatusRequest.getDescriptor().getFields().stream().map(RequestFuzzer::nodeStatus))
                .toList();
    }

    private static byte[] nodeStatus(FieldDescriptor field) {
        NodeStatusRequest.Builder request = NodeStatusRequest.newBuilder();
        fill(request, field);
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(NodeStatusApi.KEY);
        return FuzzInput.of(
                MessageUtil.toByteBufferAccessor(header, NodeStatusApi.REQUEST_HEADER_VERSION).buffer(),
                request.build().toByteArray());
    }

    private static void fill(Message.Builder message, FieldDescriptor field) {
        Object value = switch (field.getJavaType()) {
            case INT -> 1;
            case LONG -> 1L;
            case FLOAT -> 1f;
            case DOUBLE -> 1d;
            case BOOLEAN -> true;
            case STRING -> "orders";
            case BYTE_STRING -> ByteString.copyFromUtf8("key");
            case ENUM -> field.getEnumType().getValues().getLast();
            case MESSAGE -> filled(message.newBuilderForField(field));
        };
        if (field.isRepeated())
            message.addRepeatedField(field, value);
        else
            message.setField(field, value);
    }

    private static Message filled(Message.Builder message) {
        message.getDescriptorForType().getFields().forEach(field -> fill(message, field));
        return message.build();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        DecodedRequest decoded;
        try {
            decoded = decoder.decode(Unpooled.wrappedBuffer(input));
        } catch (MalformedFrame _) {
            return false;
        }
        switch (decoded) {
            case DecodedRequest.Request request -> check(request, input);
            case DecodedRequest.NodeStatus(int _, NodeStatusRequest body) ->
                assertThat(NodeStatusParser.parse(ByteBuffer.wrap(body.toByteArray()))).isEqualTo(body);
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Compares bytes, since a field may be NaN. */
    private void check(DecodedRequest.Request request, byte[] input) {
        MessageVersion of = new MessageVersion(request.apiKey(), true, request.version());
        byte[] written = Frames.joined(encoder.encode(request.header(), request.body()));
        assertThat(Arrays.copyOfRange(written, Integer.BYTES, written.length))
                .isEqualTo(Frames.byKafka(of, request.header(), Decoding.byKafka(of, input)));
    }
}
