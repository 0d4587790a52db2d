package io.tidemark.deploy.container;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.PropertiesDecoder;
import io.tidemark.common.text.TextEncoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects a node's settings from the variables and the mounted files of its container.
 *
 * @param root of the container's file system
 */
record ContainerSettings(Path root, KafkaVariables variables, DataDirectory data) {
    private static final String FILE_NAME = "server.properties";
    /** The only folder whose file can be combined with variables. */
    private static final String SHARED_FOLDER = "mnt/shared/config";
    private static final List<String> CONFIG_FOLDERS = List.of(SHARED_FOLDER, "etc/tidemark", "etc/kafka",
            "etc/kafka/docker", "etc/kafka/kraft", "opt/kafka/config", "opt/kafka/config/kraft",
            "bitnami/kafka/config", "opt/bitnami/kafka/config");
    private static final String INIT_SCRIPTS = "docker-entrypoint-initdb.d";
    /** The distribution's own folder, which always has a file. */
    private static final String EXAMPLES = "opt/tidemark/config";
    private static final String SECRETS = "etc/kafka/secrets";
    private static final int MAX_SECRET_BYTES = 1 << 20;
    private static final List<String> LOG_DIR_KEYS = List.of("log.dirs", "log.dir");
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
        for (Path other : mountedFiles()) {
            if (!other.equals(file))
                throw new ConflictingSettings(
                        "Both %s and %s are mounted. Use one of the two".formatted(file, other));
        }
    }

    /** A file in a folder that this user cannot enter counts: without its settings the node would serve everybody. */
    private List<Path> mountedFiles() {
        return CONFIG_FOLDERS.stream().map(each -> root.resolve(each, FILE_NAME))
                .filter(each -> !Files.notExists(each, LinkOption.NOFOLLOW_LINKS)).toList();
    }

    /** Kafka's images ignore some of these files, and with them their restrictions. */
    private Map<String, String> ofMountedFile() throws CommandException {
        List<Path> files = mountedFiles();
        for (Path file : files) {
            if (!file.startsWith(root.resolve(SHARED_FOLDER)))
                requireNoneBeside(file);
        }
        return files.isEmpty() ? Map.of() : PropertiesFile.read(files.getFirst());
    }

    /** A file at another path is accepted where it may be the template of one that is read, or serve placeholders. */
    private void requireNoUnreadFile() throws CommandException {
        Optional<Path> unread = data.mounts().mountPoints().filter(each -> each.endsWith(FILE_NAME))
                .filter(each -> variables.environment().values().stream()
                        .noneMatch(value -> value.contains(each + ":")))
                .findFirst();
        if (unread.isPresent() && mountedFiles().isEmpty())
            throw new CommandException(
                    "A file is mounted at %s, where the node does not read it: mount it at /%s/%s"
                            .formatted(unread.get(), SHARED_FOLDER, FILE_NAME));
    }

    /** Docker mounts an empty folder for a mistyped path. */
    private Map<String, String> singleNode() throws CommandException {
        Optional<Path> mount = data.mounts().mountPoints().filter(this::isMeantForSettings).findFirst();
        if (mount.isPresent())
            throw new CommandException(
                    ("%s is mounted, but there are no settings in /%s/%s or in variables KAFKA_...:"
                            + " correct the mount, or remove it for a single node without authentication")
                            .formatted(mount.get(), SHARED_FOLDER, FILE_NAME));
        return SINGLE_NODE;
    }

    private boolean isMeantForSettings(Path mountPoint) {
        return Stream.concat(CONFIG_FOLDERS.stream(), Stream.of(EXAMPLES)).map(root::resolve)
                .anyMatch(mountPoint::startsWith)
                && !String.valueOf(mountPoint.getFileName()).matches(".*(log4j|logback).*");
    }

    /** Returns the content of a {@code server.properties}. */
    String toText() throws CommandException {
        requireNoUnreadFile();
        Map<String, String> settings = new TreeMap<>(ofMountedFile());
        BitnamiVariables bitnami = new BitnamiVariables(variables.environment());
        settings.putAll(bitnami.translate().settings());
        bitnami.requireSameMeaning(settings);
        if (bitnami.areUsed() || hasBitnamisFile())
            requireNoInitScripts();
        if (settings.isEmpty())
            settings.putAll(singleNode());
        resolveSecrets(settings);
        deriveListeners(settings);
        resolveLogDirs(settings);
        return settings.entrySet().stream()
                .map(each -> escape(each.getKey()).replaceAll("[\\s=:#!]", "\\\\$0") + "="
                        + escape(each.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    private boolean hasBitnamisFile() {
        return mountedFiles().stream().anyMatch(each -> each.endsWith("bitnami/kafka/config/" + FILE_NAME));
    }

    /** Bitnami's image runs these before the broker starts, so they may add restrictions to its file. */
    private void requireNoInitScripts() throws CommandException {
        if (data.mounts().mountPoints().anyMatch(each -> each.startsWith(root.resolve(INIT_SCRIPTS))))
            throw new CommandException("This image does not run the scripts in /" + INIT_SCRIPTS
                    + ": remove the mount, and replace them with variables or another container");
    }

    private void resolveLogDirs(Map<String, String> settings) throws CommandException {
        List<Path> configured = logDirs(settings);
        if (configured.isEmpty()) {
            Path directory = data.choose();
            data.requireNoDataMissedBy(directory, settings.getOrDefault("metadata.log.dir", ""));
            settings.put("log.dirs", directory.toString());
        } else {
            data.requireNoDataLeftBehind(formerLogDirs(), configured);
        }
    }

    /** The directories as release 1.0.0 read them, which ignored Bitnami's variables and files. */
    private List<Path> formerLogDirs() throws CommandException {
        Map<String, String> settings = new TreeMap<>();
        if (!hasBitnamisFile())
            settings.putAll(ofMountedFile());
        for (String key : LOG_DIR_KEYS)
            Optional.ofNullable(variables.environment().get(variableOf(key)))
                    .ifPresent(value -> settings.put(key, value));
        return logDirs(settings);
    }

    private static List<Path> logDirs(Map<String, String> settings) {
        return LOG_DIR_KEYS.stream().map(key -> settings.getOrDefault(key, ""))
                .filter(value -> !value.isEmpty()).limit(1).flatMap(value -> Stream.of(value.split(",", -1)))
                .map(each -> Path.of(each.strip())).toList();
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
            return PropertiesDecoder.decode(TextFile.bytes(file, MAX_SECRET_BYTES)).strip();
        } catch (IOException e) {
            throw new CommandException("The file of " + variableOf(key) + " " + TextEncoding.ZERO_BYTES, e);
        } catch (CommandException e) {
            throw new CommandException(
                    ("%s must name a file in /%s that has the password, and that the container's"
                            + " user can read (%s)").formatted(variableOf(key),
                                    SECRETS,
                                    Files.exists(file) ? "it cannot be read" : "there is no such file"));
        }
    }

    /** A single PLAINTEXT listener stays on the default port, to which another one may be mapped. */
    private static void deriveListeners(Map<String, String> settings) {
        String advertised = settings.getOrDefault(ADVERTISED, "");
        if (Stream.of(advertised.split(","))
                .anyMatch(each -> !each.strip().matches("|(?i)(PLAINTEXT|CONTROLLER)://.*")))
            settings.putIfAbsent(LISTENERS, advertised.replaceAll("://[^,]*:", "://0.0.0.0:"));
    }

    private static String variableOf(String key) {
        return "KAFKA_" + key.toUpperCase(Locale.ROOT).replace('.', '_');
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\").replace("\r", "\\r").replace("\n", "\\n");
    }
}
