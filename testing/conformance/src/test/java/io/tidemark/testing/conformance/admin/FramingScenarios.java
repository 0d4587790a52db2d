package io.tidemark.testing.conformance.admin;

import static io.tidemark.testing.conformance.scenario.RecordRequests.fetch;
import static io.tidemark.testing.conformance.scenario.RecordRequests.produce;
import static io.tidemark.testing.conformance.scenario.TopicRequests.metadata;

import io.tidemark.testing.conformance.scenario.FrameConnection;
import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/** Scenarios of malformed frames, request headers and pipelining. */
final class FramingScenarios {
    private static byte[] bytesOf(int length) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(length).array();
    }

    private static byte[] apiVersions(int correlationId) {
        return FrameConnection.encode(ApiVersionsScenarios.request(), 3, correlationId);
    }

    private static void noteOutcome(ScenarioClient client, String label, FrameConnection connection) {
        connection.timeout(3000);
        client.note(label, connection.read(ApiKeys.API_VERSIONS, 3, 1).outcome());
    }

    @Scenario("lengths that no request has")
    void lengths(ScenarioClient client) {
        for (int n : new int[] {-1, -2147483648, 2147483647, 104857601, 1000000000}) {
            FrameConnection connection = client.connect();
            connection.sendBytes(bytesOf(n));
            connection.sendBytes(new byte[100]);
            noteOutcome(client, "length " + n, connection);
        }
    }

    @Scenario("a frame of no bytes")
    void emptyFrame(ScenarioClient client) {
        FrameConnection connection = client.connect();
        connection.sendFrame(new byte[0]);
        noteOutcome(client, "empty", connection);
    }

    @Scenario("garbage in a good frame, and HTTP and TLS")
    void garbage(ScenarioClient client) {
        FrameConnection connection = client.connect();
        byte[] bytes = new byte[64];
        new Random(7).nextBytes(bytes);
        connection.sendFrame(bytes);
        noteOutcome(client, "garbage", connection);
        FrameConnection http = client.connect();
        http.sendBytes("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        noteOutcome(client, "http", http);
        FrameConnection tls = client.connect();
        tls.sendBytes(new byte[] {22, 3, 1, 0, 50, 1, 0, 0, 46, 3, 3});
        noteOutcome(client, "tls", tls);
    }

    @Scenario("a header cut off after each of its parts")
    void truncatedHeader(ScenarioClient client) {
        byte[] full = apiVersions(1);
        for (int n : new int[] {1, 2, 4, 6, 8, 10, 12, 16, 17}) {
            FrameConnection connection = client.connect();
            connection.sendFrame(Arrays.copyOf(full, n));
            noteOutcome(client, n + " bytes", connection);
        }
    }

    @Scenario("a body cut off")
    void truncatedBody(ScenarioClient client) {
        byte[] frame = FrameConnection.encode(metadata(client.name("a"), client.name("b")), 12, 1);
        for (int cut : new int[] {1, 5, 20, 30}) {
            FrameConnection connection = client.connect();
            connection.sendFrame(Arrays.copyOf(frame, frame.length - cut));
            noteOutcome(client, "metadata less " + cut, connection);
        }
        byte[] f = FrameConnection.encode(fetch(), 4, 1);
        FrameConnection connection = client.connect();
        connection.sendFrame(Arrays.copyOf(f, f.length - 6));
        noteOutcome(client, "fetch", connection);
    }

    @Scenario("bytes after the end of a body")
    void trailingBytes(ScenarioClient client) {
        byte[] frame = FrameConnection.encode(metadata(), 12, 1);
        FrameConnection connection = client.connect();
        connection.sendFrame(Arrays.copyOf(frame, frame.length + 7));
        connection.timeout(3000);
        client.record("metadata and seven bytes", connection.read(ApiKeys.METADATA, 12, 1));
    }

    @Scenario("array and string lengths inside a body that are impossible")
    void lyingLengths(ScenarioClient client) {
        // Metadata version 1: the number of topics, as a plain integer, is the last thing when there are none.
        byte[] frame = FrameConnection.encode(metadata().setAllowAutoTopicCreation(true), 1, 1);
        for (int n : new int[] {1, 1000000, Integer.MAX_VALUE, -2}) {
            byte[] changed = frame.clone();
            ByteBuffer.wrap(changed).putInt(changed.length - 4, n);
            FrameConnection connection = client.connect();
            connection.sendFrame(changed);
            noteOutcome(client, n + " topics", connection);
        }
    }

    @Scenario("api keys that do not exist")
    void unknownApi(ScenarioClient client) {
        for (int key : new int[] {-1, 500, 999, 32767}) {
            byte[] changed = FrameConnection.encode(metadata(), 12, 1);
            ByteBuffer.wrap(changed).putShort(0, (short) key);
            FrameConnection connection = client.connect();
            connection.sendFrame(changed);
            noteOutcome(client, "key " + key, connection);
        }
    }

    @Scenario("api keys between brokers, and removed ones, at a client's port")
    void internalApis(ScenarioClient client) {
        for (int key : new int[] {4, 5, 6, 7, 52, 53, 54, 56, 58, 59, 62, 63, 64, 67, 70, 73, 82}) {
            byte[] changed = FrameConnection.encode(metadata(), 12, 1);
            ByteBuffer.wrap(changed).putShort(0, (short) key).putShort(2, (short) 0);
            FrameConnection connection = client.connect();
            connection.sendFrame(changed);
            noteOutcome(client, "key " + key, connection);
        }
    }

    @Scenario("versions that are no longer or not yet known")
    void unsupportedVersions(ScenarioClient client) {
        Object[][] cases = {{ApiKeys.PRODUCE, 0}, {ApiKeys.PRODUCE, 2}, {ApiKeys.PRODUCE, 99},
            {ApiKeys.FETCH, 0}, {ApiKeys.FETCH, 3}, {ApiKeys.FETCH, 99},
            {ApiKeys.LIST_OFFSETS, 0}, {ApiKeys.METADATA, 99}, {ApiKeys.OFFSET_COMMIT, 0},
            {ApiKeys.OFFSET_COMMIT, 1}, {ApiKeys.OFFSET_FETCH, 0}, {ApiKeys.JOIN_GROUP, 99},
            {ApiKeys.CREATE_TOPICS, 0}, {ApiKeys.CREATE_TOPICS, 1}, {ApiKeys.DELETE_TOPICS, 0},
            {ApiKeys.DESCRIBE_CONFIGS, 0}, {ApiKeys.METADATA, -1}};
        for (Object[] c : cases) {
            byte[] changed = FrameConnection.encode(metadata(), 12, 1);
            ByteBuffer.wrap(changed).putShort(0, ((ApiKeys) c[0]).id).putShort(2,
                    ((Integer) c[1]).shortValue());
            FrameConnection connection = client.connect();
            connection.sendFrame(changed);
            noteOutcome(client, c[0] + " v" + c[1], connection);
        }
    }

    @Scenario("requests sent without waiting are answered in their order")
    void pipelined(ScenarioClient client) {
        String topic = client.topic("a", 1);
        FrameConnection connection = client.connect();
        List<Integer> got = new ArrayList<>();
        for (int i = 0; i < 20; i++)
            connection
                    .sendFrame(i % 2 == 0 ? apiVersions(i) : FrameConnection.encode(metadata(topic), 12, i));
        for (int i = 0; i < 20; i++) got.add(connection.readCorrelationId());
        client.note("correlation ids", got);
    }

    @Scenario("a slow request holds up those behind it on its connection")
    void pipelinedSlow(ScenarioClient client) {
        String topic = client.topic("a", 1);
        FrameConnection connection = client.connect();
        connection.sendFrame(FrameConnection
                .encode(fetch(client, 12, topic, 0, 0).setMinBytes(1).setMaxWaitMs(700), 12, 1));
        connection.sendFrame(FrameConnection.encode(metadata(), 12, 2));
        connection.sendFrame(FrameConnection
                .encode(produce(client, 12, -1, client.topic("b", 1), 0, TestBatch.of("x").build()), 12, 3));
        List<Integer> got = new ArrayList<>();
        for (int i = 0; i < 3; i++) got.add(connection.readCorrelationId());
        client.note("correlation ids", got);
    }

    @Scenario("a request that arrives byte by byte")
    void slowBytes(ScenarioClient client) {
        FrameConnection connection = client.connect();
        byte[] frame = apiVersions(9);
        connection.sendBytes(bytesOf(frame.length));
        for (byte b : frame) {
            connection.sendBytes(new byte[] {b});
            client.pause(2);
        }
        client.record("answered", connection.read(ApiKeys.API_VERSIONS, 3, 9));
    }

    @Scenario("client ids: null, empty, long, not ASCII; correlation ids of all kinds")
    void headers(ScenarioClient client) {
        for (String id : new @Nullable String[] {null, "", "x".repeat(3000), "ünï"}) {
            FrameConnection connection = client.connect();
            connection.sendFrame(FrameConnection.encode(metadata(), 12, 5, id));
            client.record("client id " + (id == null ? "null" : id.length() + " long"),
                    connection.read(ApiKeys.METADATA, 12, 5));
        }
        for (int c : new int[] {0, -1, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
            FrameConnection connection = client.connect();
            connection.sendFrame(FrameConnection.encode(metadata(), 12, c));
            client.record("correlation id " + c, connection.read(ApiKeys.METADATA, 12, c));
        }
    }

    @Scenario("unknown tagged fields, in the header and in the body")
    void unknownTags(ScenarioClient client) {
        var m = metadata(client.name("none"));
        m.unknownTaggedFields().add(new RawTaggedField(99, new byte[] {1, 2, 3}));
        client.step("in the body", m, 12);
        m.topics().getFirst().unknownTaggedFields().add(new RawTaggedField(5, new byte[300]));
        client.step("in a topic", m, 12);
        byte[] bytes = FrameConnection.encode(metadata(), 12, 4);
        // The header ends with the count of its tagged fields: after key, version, correlation id and client id.
        int at = 8 + 2 + FrameConnection.CLIENT_ID.length();
        var x = ByteBuffer.allocate(bytes.length + 4);
        x.put(bytes, 0, at).put(new byte[] {1, 77, 2, 42, 43}).put(bytes, at + 1, bytes.length - at - 1);
        FrameConnection connection = client.connect();
        connection.sendFrame(x.array());
        client.record("in the header", connection.read(ApiKeys.METADATA, 12, 4));
    }

    @Scenario("SASL asked for where there is none")
    void sasl(ScenarioClient client) {
        for (int version = 0; version <= 1; version++) {
            client.step("PLAIN", new SaslHandshakeRequestData().setMechanism("PLAIN"), version);
            client.step("a mechanism that does not exist", new SaslHandshakeRequestData().setMechanism("x"),
                    version);
        }
        for (int version = 0; version <= 2; version++)
            client.step("authenticate",
                    new SaslAuthenticateRequestData().setAuthBytes(new byte[] {0, 65, 0, 66}), version);
    }
}
