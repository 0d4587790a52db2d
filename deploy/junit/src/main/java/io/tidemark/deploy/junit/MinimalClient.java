package io.tidemark.deploy.junit;

import io.tidemark.deploy.junit.ReportedMetadata.ReportedReplicas;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sends the extension's three requests to one node. Kafka's client would conflict with the application's, and may
 * choose a paused node. An {@link IOException} means that another attempt may succeed.
 */
record MinimalClient(NodeLayout node) {
    private static final short METADATA = 3;
    private static final short CREATE_TOPICS = 19;
    /** Both APIs have this version, without tagged fields. */
    private static final short VERSION = 2;
    private static final short REQUEST_TIMED_OUT = 7;
    private static final short TOPIC_ALREADY_EXISTS = 36;
    private static final short NOT_CONTROLLER = 41;
    private static final int HEADER_BYTES = 10;
    private static final int TIMEOUT_MS = 5_000;

    /** Returns if the node passes a check, which is {@code live} or {@code ready}. */
    void checkHealth(String check) throws IOException {
        byte[] request = ("GET /health/" + check + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
        try (Socket socket = send(node.healthPort(), request)) {
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!response.startsWith("HTTP/1.1 200"))
                throw new IOException("node " + node.id() + " is not " + check + ". "
                        + response.substring(response.indexOf("\r\n\r\n") + 1).strip());
        }
    }

    ReportedMetadata metadata() throws IOException {
        byte[] allTopics = ByteBuffer.allocate(Integer.BYTES).putInt(-1).array();
        DataInputStream in = call(METADATA, allTopics);
        Set<Integer> brokers = new HashSet<>();
        for (int left = in.readInt(); left > 0; left--) {
            brokers.add(in.readInt());
            readString(in); // host
            in.readInt(); // port
            readString(in); // rack
        }
        readString(in); // cluster id
        in.readInt(); // controller id
        Map<String, ReportedReplicas> partitions = new HashMap<>();
        for (int topicsLeft = in.readInt(); topicsLeft > 0; topicsLeft--) {
            in.readShort(); // error code
            String topic = readString(in);
            in.readBoolean(); // is internal
            for (int left = in.readInt(); left > 0; left--) {
                in.readShort(); // error code
                String name = topic + "-" + in.readInt();
                partitions.put(name, new ReportedReplicas(in.readInt(), readIds(in), readIds(in)));
            }
        }
        return new ReportedMetadata(brokers, partitions);
    }

    /** Accepts a topic that exists, since an attempt that timed out may have created it. */
    void createTopicIfAbsent(String name, int partitions, int replicas, Map<String, String> configs)
            throws IOException {
        DataInputStream in = call(CREATE_TOPICS, createTopicsRequest(name, partitions, replicas, configs));
        in.readInt(); // throttle time
        in.readInt(); // number of topics
        readString(in); // name
        short error = in.readShort();
        String message = readString(in) + " (error code " + error + ")";
        if (error == REQUEST_TIMED_OUT || error == NOT_CONTROLLER)
            throw new IOException(message);
        if (error != 0 && error != TOPIC_ALREADY_EXISTS)
            throw new IllegalArgumentException("Failed to create topic " + name + ": " + message);
    }

    private static byte[] createTopicsRequest(String name, int partitions, int replicas,
            Map<String, String> configs) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(body);
        out.writeInt(1); // number of topics
        writeString(out, name);
        out.writeInt(partitions);
        out.writeShort(replicas);
        out.writeInt(0); // number of assignments
        out.writeInt(configs.size());
        for (Map.Entry<String, String> config : configs.entrySet()) {
            writeString(out, config.getKey());
            writeString(out, config.getValue());
        }
        out.writeInt(TIMEOUT_MS);
        out.writeBoolean(false); // validate only
        return body.toByteArray();
    }

    private DataInputStream call(short apiKey, byte[] body) throws IOException {
        int size = HEADER_BYTES + body.length;
        ByteBuffer request = ByteBuffer.allocate(Integer.BYTES + size).putInt(size);
        request.putShort(apiKey).putShort(VERSION).putInt(0).putShort((short) 0); // correlation id 0, empty client id
        try (Socket socket = send(node.clientPort(), request.put(body).array())) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataInputStream response = new DataInputStream(
                    new ByteArrayInputStream(in.readNBytes(in.readInt())));
            response.readInt(); // correlation id
            return response;
        }
    }

    private Socket send(int port, byte[] request) throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.connect(new InetSocketAddress(NodeLayout.HOST, port), TIMEOUT_MS);
            socket.getOutputStream().write(request);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw new IOException("node " + node.id() + " accepts no request at port " + port, e);
        }
    }

    private static List<Integer> readIds(DataInputStream in) throws IOException {
        List<Integer> ids = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--)
            ids.add(in.readInt());
        return ids;
    }

    /** Reads null as an empty string. */
    private static String readString(DataInputStream in) throws IOException {
        return new String(in.readNBytes(Math.max(0, in.readShort())), StandardCharsets.UTF_8);
    }

    private static void writeString(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > Short.MAX_VALUE)
            throw new IllegalArgumentException(
                    "A name or config has more than " + Short.MAX_VALUE + " bytes");
        out.writeShort(bytes.length);
        out.write(bytes);
    }
}
