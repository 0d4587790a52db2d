package io.tidemark.testing.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the image's entry point outside a container, with a program that prints its file instead of starting a node. */
class EntrypointTest {
    private static final Path SCRIPT = Path.of(System.getProperty("tidemark.root", "../.."), "deploy",
            "docker",
            "entrypoint");

    @TempDir
    Path directory;

    private String run(Map<String, String> variables) throws Exception {
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("tidemark"), "#!/bin/sh\ncat \"$2\"\n"),
                PosixFilePermissions.fromString("rwx------"));
        Path script = Files.writeString(directory.resolve("entrypoint"), Files.readString(SCRIPT)
                .replace("/opt/tidemark/bin", directory.toString())
                .replace("/etc/tidemark", directory + "/none"));
        ProcessBuilder builder = new ProcessBuilder("bash", script.toString()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
        builder.environment().put("TMPDIR", directory.toString());
        builder.environment().putAll(variables);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    @ParameterizedTest
    @CsvSource({"OUTER__TLS_SSL_CLIENT_AUTH, outer_tls.ssl.client.auth, false",
        "OUTER___TLS_SSL_CLIENT_AUTH, outer_tls.ssl.client.auth, true",
        "IN___HOUSE_SSL_CLIENT_AUTH, in-house.ssl.client.auth, false",
        "IN__HOUSE_SSL_CLIENT_AUTH, in-house.ssl.client.auth, true",
        "IN-HOUSE_SSL_CLIENT_AUTH, in-house.ssl.client.auth, false",
        "USERS_SCRAM___SHA___512_SASL_JAAS_CONFIG, users.scram-sha-512.sasl.jaas.config, false",
        "USERS_SCRAM__SHA__512_SASL_JAAS_CONFIG, users.scram-sha-512.sasl.jaas.config, true",
        "A__B_SSL_CLIENT_AUTH, a_b.ssl.client.auth, false",
        "NO__SUCH_SSL_CLIENT_AUTH, no_such.ssl.client.auth, false"})
    void underscoresAreReadAsByKafkaUnlessOnlyTheFormerReadingNamesAKey(String variable, String key,
            boolean warns)
            throws Exception {
        String output = run(
                Map.of("KAFKA_LISTENER_NAME_" + variable, "x", "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                        "OUTER_TLS:SSL, IN-HOUSE:SSL,USERS:SASL_SSL,A_B:SSL,A-B:SSL"));
        assertThat(output.lines()).contains("listener.name." + key + "=x");
        assertThat(output.contains("WARN")).isEqualTo(warns);
    }

    @Test
    void valuesStayAsTheyAreAndOtherVariablesSetNothing() throws Exception {
        assertThat(run(Map.of("KAFKA_SSL_KEYSTORE_KEY", "a=b\n${env:C}\\", "KAFKA_OPTS", "-Dx", "OTHER", "y"))
                .lines())
                .containsExactly("ssl.keystore.key=a=b\\n${env:C}\\\\", "log.dirs=/var/lib/tidemark");
        assertThat(run(Map.of("KAFKA_HEAP_OPTS", "-Xmx1g"))).contains("node.id=1");
    }
}
