package io.tidemark.broker.node;

import io.tidemark.broker.net.RawClient;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.ResponseHeader;

/** Decodes each response by the schema of its version, so it finds only the errors that such a client can read. */
final class ErrorReadingClient implements AutoCloseable {
    static final String CLOSED = "CLOSED";

    private static final String TOP = "top";

    private final RawClient client;

    ErrorReadingClient(int port) throws IOException {
        client = new RawClient(port);
    }

    void send(ApiMessage request, short version) throws IOException {
        client.send(RawClient.frame(ApiKeys.forId(request.apiKey()), version, 1, request));
    }

    /** Returns the errors in the next response, each as {@code ERROR@place}; {@link #CLOSED} if there is no response. */
    List<String> receive(ApiKeys key, short version) throws IOException {
        try {
            ByteBuffer response = client.receive();
            ResponseHeader.parse(response, key.responseHeaderVersion(version));
            return errors(key.messageType.responseSchemas()[version].read(response), TOP).toList();
        } catch (EOFException closed) {
            return List.of(CLOSED);
        }
    }

    List<String> exchange(ApiMessage request, short version) throws IOException {
        send(request, version);
        return receive(ApiKeys.forId(request.apiKey()), version);
    }

    private static Stream<String> errors(Struct struct, String place) {
        return Stream.of(struct.schema().fields()).flatMap(field -> {
            String name = field.def.name;
            if (struct.get(field) instanceof Short code && code != 0 && name.endsWith("error_code"))
                return Stream.of(Errors.forCode(code).name() + "@" + place);
            if (struct.get(field) instanceof Object[] list)
                return Stream.of(list).filter(Struct.class::isInstance)
                        .flatMap(
                                each -> errors((Struct) each, place.equals(TOP) ? name : place + "." + name));
            return Stream.empty();
        });
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
