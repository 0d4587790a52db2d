package io.tidemark.deploy.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.CommandException;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The variables of a container, in the conventions of Kafka's and Bitnami's images. They are refused, or the node's file
 * has the key and the value of each, and no key that a value has smuggled in.
 */
public final class VariablesFuzzer implements FuzzTarget {
    private static final Path ROOT = Path.of("no-container");

    /** With these, the container would look at files that the input names. */
    private static final Pattern NAMES_FILE = Pattern.compile("credentials|filename|log.dir");

    @Override
    public List<byte[]> validInputs() {
        return List.of(
                FuzzInput.of("KAFKA_NODE_ID", "1", "KAFKA_ADVERTISED_LISTENERS", "A_B://localhost:9092",
                        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "A_B:SSL",
                        "KAFKA_LISTENER_NAME_A___B_SSL_CLIENT_AUTH", "required"),
                FuzzInput.of("KAFKA_CFG_NODE_ID", "1", "KAFKA_CLUSTER_ID", "ours", "KAFKA_CLIENT_USERS", "",
                        "KAFKA_INITIAL_CONTROLLERS", "1@localhost:9093:a-b,2@[::1]:9094:c"),
                FuzzInput.of("KAFKA_CFG_LISTENER_NAME_SASL_SSL_SSL_KEYSTORE_TYPE", "PEM",
                        "KAFKA_CFG_SSL_CLIENT_AUTH", "none",
                        "KAFKA_CFG_SUPER_USERS", "User:a\\\nb=c", "TIDEMARK_NUM_PARTITIONS", "3"));
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        FuzzInput in = new FuzzInput(input);
        Map<String, String> environment = new TreeMap<>();
        for (String name = in.text(); !name.isEmpty(); name = in.text())
            environment.put(name, in.text());
        environment.keySet().removeIf(each -> NAMES_FILE.matcher(each.toLowerCase(Locale.ROOT)).find());
        try {
            Properties file = new Properties();
            file.load(new StringReader(new ContainerSettings(ROOT, new KafkaVariables(environment),
                    new DataDirectory(ROOT, Mounts.parse(""))).toText()));
            Map<String, String> settings = new BitnamiVariables(environment).translate().settings();
            settings.forEach(
                    (key, value) -> assertThat(Optional.ofNullable(file.getProperty(key)).map(String::strip))
                            .contains(value.strip()));
            if (!settings.isEmpty())
                assertThat(file.stringPropertyNames()).filteredOn(key -> !settings.containsKey(key))
                        .isSubsetOf("listeners", "log.dirs");
            new UnreadVariables(environment, settings).check();
            return true;
        } catch (CommandException | ConflictingSettings _) {
            return false;
        }
    }
}
