package io.tidemark.deploy.container;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.cluster.PropertiesFile;
import io.tidemark.common.text.PropertiesDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects a node's settings from the variables and the mounted files of its container.
 *
 * @param root of the container's file system
 */
record ContainerSettings(Path root, KafkaVariables variables, DataDirectory data) {
    private static final String SHARED_FILE = "mnt/shared/config/server.properties";
    private static final String SECRETS = "etc/kafka/secrets";
    private static final String LISTENERS = "listeners";
    private static final String ADVERTISED = "advertised.listeners";
    private static final Map<String, String> SINGLE_NODE = Map.of("process.roles", "broker,controller",
            "node.id", "1",
            LISTENERS, "PLAINTEXT://0.0.0.0:9092,CONTROLLER://127.0.0.1:9093", ADVERTISED,
            "PLAINTEXT://127.0.0.1:9092",
            "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "1@127.0.0.1:9093");

    /** Requires that there is nothing that a node with this file would ignore. */
    void requireNoneBeside(Path file) {
        if (!variables.names().isEmpty())
            throw new ConflictingSettings("%s is mounted, and these variables are set: %s. Use one of the two"
                    .formatted(file, String.join(" ", variables.names())));
        if (hasSharedFile())
            throw new ConflictingSettings(
                    "Both %s and /%s are mounted. Use one of the two".formatted(file, SHARED_FILE));
    }

    /** A file in a folder that this user cannot enter counts: without its settings the node would serve everybody. */
    private boolean hasSharedFile() {
        return !Files.notExists(root.resolve(SHARED_FILE), LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the content of a {@code server.properties}. */
    String toText() throws CommandException {
        Map<String, String> settings = new TreeMap<>();
        if (hasSharedFile())
            settings.putAll(PropertiesFile.read(root.resolve(SHARED_FILE)));
        settings.putAll(variables.settings());
        if (settings.isEmpty())
            settings.putAll(SINGLE_NODE);
        resolveSecrets(settings);
        deriveListeners(settings);
        if (settings.getOrDefault("log.dirs", "").isEmpty() && settings.getOrDefault("log.dir", "").isEmpty())
            settings.put("log.dirs", data.choose().toString());
        return settings.entrySet().stream()
                .map(each -> escape(each.getKey()).replaceAll("[ =:]", "\\\\$0") + "="
                        + escape(each.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    private void resolveSecrets(Map<String, String> settings) throws CommandException {
        for (String prefix : List.of("ssl.keystore.", "ssl.truststore.", "ssl.key.")) {
            String store = settings.remove(prefix + "filename");
            if (store != null && !store.isEmpty())
                settings.put(prefix + "location", secret(store).toString());
            String credentials = settings.remove(prefix + "credentials");
            if (credentials != null && !credentials.isEmpty())
                settings.put(prefix + "password", password(secret(credentials), prefix + "credentials"));
        }
    }

    private Path secret(String name) {
        return Path.of(root.resolve(SECRETS).toString(), name);
    }

    /** The error does not name the file, since the password itself is often given by mistake. */
    private static String password(Path file, String key) throws CommandException {
        try {
            return PropertiesDecoder.decode(ByteBuffer.wrap(Files.readAllBytes(file))).strip();
        } catch (IOException e) {
            throw new CommandException(
                    ("KAFKA_%s must name a file in /%s that has the password, and that the container's"
                            + " user can read (%s)").formatted(key.toUpperCase(Locale.ROOT).replace('.', '_'),
                                    SECRETS,
                                    e.getClass().getSimpleName()));
        }
    }

    /** A single PLAINTEXT listener stays on the default port, to which another one may be mapped. */
    private static void deriveListeners(Map<String, String> settings) {
        String advertised = settings.getOrDefault(ADVERTISED, "");
        if (Stream.of(advertised.split(","))
                .anyMatch(each -> !each.strip().matches("|(?i)(PLAINTEXT|CONTROLLER)://.*")))
            settings.putIfAbsent(LISTENERS, advertised.replaceAll("://[^,]*:", "://0.0.0.0:"));
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\").replace("\r", "\\r").replace("\n", "\\n");
    }
}
