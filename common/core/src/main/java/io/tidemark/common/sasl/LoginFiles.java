package io.tidemark.common.sasl;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.system.IoReason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.JaasContext;

/** Checks that the files can be read which the logins of a listener name: keytabs, signing keys and access tokens. */
record LoginFiles(DynamicBrokerConfig config, String listener, Disk disk) {
    private static final String FILE_URL = "file:";

    /** Checks the keytabs, unless a ticket cache may stand in for them. */
    void checkKeytabs(JaasContext context) throws ConfigException {
        for (AppConfigurationEntry entry : context.configurationEntries()) {
            Map<String, ?> options = entry.getOptions();
            if (options.get("keyTab") instanceof String file && isOn(options, "useKeyTab")
                    && !isOn(options, "useTicketCache"))
                requireReadable("keyTab of " + JaasLine.name(listener, SaslMechanism.GSSAPI),
                        file.startsWith(FILE_URL) ? file.substring(FILE_URL.length()) : file);
        }
    }

    private static boolean isOn(Map<String, ?> options, String name) {
        return Boolean.parseBoolean(String.valueOf(options.get(name)));
    }

    /** Checks an endpoint of OAUTHBEARER, if that is a file. */
    void checkEndpoint(ConfigKey<Optional<String>> key) throws ConfigException {
        String url = config.file().forMechanism(listener, SaslMechanism.OAUTHBEARER.label(), key).orElse("");
        // Kafka's clients do not decode the path.
        if (url.regionMatches(true, 0, FILE_URL, 0, FILE_URL.length()))
            requireReadable(key.name(), url.substring(FILE_URL.length()).replaceFirst("^//[^/]*", ""));
    }

    private void requireReadable(String setting, String file) throws ConfigException {
        try (DiskFile opened = disk.open(Path.of(file), Disk.Mode.READ)) {
            opened.read(ByteBuffer.allocate(1), 0);
        } catch (IOException | InvalidPathException e) {
            throw new ConfigException(
                    List.of("%s names the file %s, which cannot be read: %s.".formatted(setting,
                            ConfigKey.quote(file), IoReason.of(e))));
        }
    }
}
