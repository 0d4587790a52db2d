package io.tidemark.cli.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;

/** Finds the profiles: files of client properties, each of which names its cluster's servers. */
public final class ProfileFiles {
    private static final String SUFFIX = ".properties";
    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,99}");

    private ProfileFiles() {}

    private static Path directory() {
        Path configured = Path.of(Objects.requireNonNullElse(System.getenv("XDG_CONFIG_HOME"), ""));
        String home = Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home"));
        return (configured.isAbsolute() ? configured : Path.of(home, ".config")).resolve("tidemark",
                "profiles");
    }

    public static Path of(String name) throws CommandException {
        if (!NAME.matcher(name).matches())
            throw new CommandException(
                    "'" + name + "' cannot name a profile: use letters, digits, dots and hyphens");
        return directory().resolve(name + SUFFIX);
    }

    public static Path existing(String name) throws CommandException {
        if (!Files.exists(of(name)))
            throw new CommandException(
                    "There is no profile '" + name + "'; 'tidemark profiles list' lists them");
        return of(name);
    }

    /** Returns a usable one. Without servers of its own, its credentials would go to the default ones. */
    static Path require(String name) throws CommandException {
        if (servers(name).isBlank())
            throw new CommandException(of(name) + " lacks bootstrap.servers");
        return of(name);
    }

    public static String servers(String name) throws CommandException {
        return PropertiesFile.read(existing(name)).getOrDefault(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG,
                "");
    }

    public static List<String> names() throws IOException {
        if (Files.notExists(directory()))
            return List.of();
        try (Stream<Path> files = Files.list(directory())) {
            return files.map(each -> String.valueOf(each.getFileName())).filter(each -> each.endsWith(SUFFIX))
                    .map(each -> each.substring(0, each.length() - SUFFIX.length()))
                    .filter(NAME.asMatchPredicate()).sorted().toList();
        }
    }
}
