package io.tidemark.testing.cluster;

import io.tidemark.common.tls.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * How clients connect to the nodes of a cluster.
 *
 * @param nodeSettings lines for each node's properties file
 * @param clientSettings what clients need beside the address
 * @param file a properties file with the client's settings, for Kafka's tools
 */
public record ClientProtocol(String nodeSettings, Map<String, Object> clientSettings, Path file) {
    public static ClientProtocol plaintext(Path directory) throws IOException {
        return of(directory, "", "");
    }

    /**
     * TLS for clients, between brokers and to the controllers, each with a certificate. The listener of the first two
     * has the name PLAINTEXT, and speaks SSL nevertheless.
     */
    public static ClientProtocol tls(Path directory) throws IOException {
        TestAuthority authority = new TestAuthority("benchmark");
        Path stores = Files.createDirectories(directory.resolve("tls"));
        String settings = authority.settings(stores, authority.issue("CN=benchmark"));
        return of(directory, """
                listener.security.protocol.map=PLAINTEXT:SSL,CONTROLLER:SSL
                inter.broker.listener.name=PLAINTEXT
                ssl.client.auth=required
                """ + settings, "security.protocol=SSL\n" + settings);
    }

    private static ClientProtocol of(Path directory, String nodes, String clients) throws IOException {
        Path file = Files.writeString(directory.resolve("client.properties"), clients);
        Properties parsed = new Properties();
        parsed.load(Files.newBufferedReader(file));
        return new ClientProtocol(nodes, parsed.stringPropertyNames().stream()
                .collect(Collectors.toUnmodifiableMap(name -> name, parsed::getProperty)), file);
    }
}
