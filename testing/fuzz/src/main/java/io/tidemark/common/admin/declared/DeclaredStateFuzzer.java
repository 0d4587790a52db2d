package io.tidemark.common.admin.declared;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.ScalarEvent;

/** The files of {@code tidemark apply}: each error names the file, and what is read can be exported and read alike. */
public final class DeclaredStateFuzzer implements FuzzTarget {
    private final Path file = Files.createTempDirectory("declared").resolve("team.yaml");

    public DeclaredStateFuzzer() throws IOException {
        Files.writeString(file.resolveSibling("a.avsc"), "\"string\"");
    }

    @Override
    public List<byte[]> validInputs() {
        return Stream.of("""
                cluster: [abc, def]
                scope: {topics: billing.*, users: [billing-*, ann]}
                x-common: &common {replicas: 3, config: {retention.ms: 7d}}
                topics:
                  - {name: no, partitions: 010, <<: *common}
                ---
                groups:
                  - name: "work"
                    config: {share.record.lock.duration.ms: 20s}
                """, """
                users:
                  - {name: ann, passwordEnv: SECRET, mechanisms: [SCRAM-SHA-256]}
                acls:
                  - {user: ann, consumer: true, topic: [a, b], group: '*', host: 10.0.0.1}
                  - {principal: 'Group:x', operation: [Write], topic: a., prefixed: true, deny: true}
                quotas:
                  - {user: ann, clientDefaults: true, limits: {producer_byte_rate: 5MB}}
                  - {ip: 10.0.0.1, limits: {connection_creation_rate: 1.5e1}}
                """, """
                schemas:
                  - subject: money
                    compatibility: FULL
                    earlier: [{file: a.avsc}]
                    metadata: '{"tags": {}}'
                    schema: |
                      syntax = "proto3";
                  - {subject: order, file: a.avsc, references: {money.proto: money@1}}
                """).map(each -> each.getBytes(UTF_8)).toList();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException, CommandException {
        Files.write(file, input);
        DeclaredState state;
        try {
            if (mayNameAFileElsewhere(TextFile.read(file, input.length)))
                return false;
            state = StateReader.read(List.of(file), false, error -> assertThat(error).contains("team.yaml"));
        } catch (CommandException refused) {
            return false;
        }
        String exported = textOf(state);
        Files.writeString(file, exported);
        assertThat(textOf(StateReader.read(List.of(file), false, error -> fail("%s in %s", error, exported))))
                .isEqualTo(exported);
        return true;
    }

    private static boolean mayNameAFileElsewhere(String text) {
        try {
            return StreamSupport.stream(new Yaml().parse(new StringReader(text)).spliterator(), false)
                    .anyMatch(event -> event instanceof ScalarEvent scalar
                            && (scalar.getValue().startsWith("/") || scalar.getValue().contains("..")));
        } catch (YAMLException malformed) {
            // The reader parses the whole file before it follows any path.
            return false;
        }
    }

    private static String textOf(DeclaredState state) {
        StringWriter text = new StringWriter();
        StateWriter.write(state, EnumSet.allOf(Section.class), text);
        return text.toString();
    }
}
