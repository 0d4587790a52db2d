package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.status.NodeStatusApi;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;

/**
 * Finds out what answers at an address at which Kafka's client gets no response: that client only retries, whatever it
 * reads. Each attempt has a connection of its own, and sends no password. Blocks for a few seconds at most.
 */
final class ProtocolProbe {
    /** With more addresses than this, none is probed. */
    private static final int MAX_ADDRESSES = 16;
    private static final int TIMEOUT_MS = 1_000;

    /** Enough for the status line of HTTP. */
    private static final int REPLY_BYTES = 12;

    private static final int CORRELATION_ID = 0x7469_6465;

    /** The first byte of TLS records with an alert and with a handshake, and the major version that follows it. */
    private static final byte TLS_ALERT = 21;
    private static final byte TLS_HANDSHAKE = 22;
    private static final byte TLS_MAJOR_VERSION = 3;

    private static final String USE_A_BROKER = "; use the address of a broker's listener for Kafka clients";

    private enum PortProtocol {
        KAFKA, HTTP, METRICS, TLS, UNKNOWN
    }

    private final Map<String, Object> settings;
    private final boolean usesTls;
    private final BooleanSupplier isAnswered;

    /** @param settings those of Kafka's clients */
    ProtocolProbe(Map<String, Object> settings) {
        this(settings, () -> false);
    }

    /** @param isAnswered whether the client has got a response after all, which ends the probe */
    ProtocolProbe(Map<String, Object> settings, BooleanSupplier isAnswered) {
        this.settings = settings;
        this.isAnswered = isAnswered;
        usesTls = String.valueOf(settings.get(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG)).strip()
                .toUpperCase(Locale.ROOT).endsWith("SSL");
    }

    /** Returns why the client cannot use the servers; nothing if one of them may be a broker that it can use. */
    Optional<String> mismatch(String servers) throws CommandException {
        List<InetSocketAddress> addresses = ReachabilityCheck.addresses(servers);
        if (addresses.size() > MAX_ADDRESSES)
            return Optional.empty();
        Optional<String> first = Optional.empty();
        for (InetSocketAddress each : addresses) {
            try {
                Optional<String> found = mismatch(each)
                        .map(what -> Utils.formatAddress(each.getHostString(), each.getPort()) + " " + what);
                if (found.isEmpty())
                    return found;
                first = first.or(() -> found);
            } catch (ConnectException _) {
                // Such as the IPv6 address of localhost; the other addresses decide.
            }
        }
        return isAnswered.getAsBoolean() ? Optional.empty() : first;
    }

    private Optional<String> mismatch(InetSocketAddress address) throws ConnectException {
        PortProtocol found = detect(address, usesTls);
        if (found == PortProtocol.KAFKA)
            return Optional.empty();
        boolean isEncrypted = usesTls && found != PortProtocol.UNKNOWN;
        if (found == PortProtocol.UNKNOWN)
            found = ask(address, false, clientHello()) == PortProtocol.TLS ? PortProtocol.TLS
                    : usesTls ? detect(address, false) : found;
        return Optional.ofNullable(switch (found) {
            case KAFKA ->
                "does not speak TLS, but security.protocol asks for it; use PLAINTEXT or SASL_PLAINTEXT"
                        + " in --command-config, or the address of a listener with TLS";
            case TLS -> usesTls ? null : "speaks TLS; set security.protocol to SSL or SASL_SSL in a file for"
                    + " --command-config, unless it is an HTTPS port such as the console's";
            case HTTP -> "speaks " + (isEncrypted ? "HTTPS" : "HTTP")
                    + ", like the port of the console and the schema registry" + USE_A_BROKER;
            case METRICS -> "is a metrics port, which speaks HTTP" + USE_A_BROKER;
            case UNKNOWN -> null;
        });
    }

    /** Kafka's request comes first, so that a broker that is only slow logs no malformed request. */
    private PortProtocol detect(InetSocketAddress address, boolean overTls) throws ConnectException {
        PortProtocol found = ask(address, overTls, apiVersions());
        if (found == PortProtocol.KAFKA || found == PortProtocol.TLS)
            return found;
        PortProtocol byHttp = ask(address, overTls, get("/metrics"));
        // A server that has every path is not a metrics port.
        if (byHttp == PortProtocol.METRICS
                && ask(address, overTls, get("/no-metrics")) == PortProtocol.METRICS)
            return PortProtocol.HTTP;
        return byHttp == PortProtocol.UNKNOWN ? found : byHttp;
    }

    private PortProtocol ask(InetSocketAddress address, boolean overTls, byte[] request)
            throws ConnectException {
        if (isAnswered.getAsBoolean())
            return PortProtocol.UNKNOWN;
        try (Socket plain = new Socket()) {
            plain.connect(address, TIMEOUT_MS);
            plain.setSoTimeout(TIMEOUT_MS);
            Socket socket = overTls ? ownTls().getSocketFactory().createSocket(plain, address.getHostString(),
                    address.getPort(), true) : plain;
            socket.getOutputStream().write(request);
            byte[] reply = new byte[REPLY_BYTES];
            int length = socket.getInputStream().read(reply);
            // An alert of TLS is shorter than the other replies, and the connection may be reset after it.
            if (length > 0 && reply[0] != TLS_ALERT)
                socket.getInputStream().readNBytes(reply, length, REPLY_BYTES - length);
            return classify(reply);
        } catch (ConnectException refused) {
            throw refused;
        } catch (IOException | KafkaException _) {
            return PortProtocol.UNKNOWN;
        }
    }

    private static PortProtocol classify(byte[] reply) {
        String text = new String(reply, StandardCharsets.ISO_8859_1);
        if (text.startsWith("HTTP/"))
            return text.endsWith(" 200") ? PortProtocol.METRICS : PortProtocol.HTTP;
        if ((reply[0] == TLS_ALERT || reply[0] == TLS_HANDSHAKE) && reply[1] == TLS_MAJOR_VERSION)
            return PortProtocol.TLS;
        return ByteBuffer.wrap(reply).getInt(Integer.BYTES) == CORRELATION_ID ? PortProtocol.KAFKA
                : PortProtocol.UNKNOWN;
    }

    private SSLContext ownTls() {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new AdminClientConfig(settings).values());
            return factory.sslContext();
        }
    }

    private static byte[] get(String path) {
        return ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] apiVersions() {
        ByteBuffer request = new ApiVersionsRequest.Builder().build((short) 0).serializeWithHeader(
                new RequestHeader(ApiKeys.API_VERSIONS, (short) 0, NodeStatusApi.CLIENT_ID, CORRELATION_ID));
        return ByteBuffer.allocate(Integer.BYTES + request.remaining()).putInt(request.remaining())
                .put(request).array();
    }

    /** Returns the first message of a handshake, which every server with TLS answers, if only with an alert. */
    private static byte[] clientHello() {
        try {
            SSLEngine engine = SSLContext.getDefault().createSSLEngine();
            engine.setUseClientMode(true);
            ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), hello);
            return Utils.toArray(hello.flip());
        } catch (GeneralSecurityException | IOException _) {
            return new byte[0];
        }
    }
}
