package io.tidemark.testing.system.clients;

import io.tidemark.testing.cluster.Command;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a client through one of our programs, with the arguments and output lines that {@code
 * src/test/clients/README.md} specifies.
 */
record ClientProgram(Command program) implements ForeignClient {
    @Override
    public About about() throws Exception {
        List<String> lines = program.with("-", "about").output().lines().toList();
        String version = lines.stream().filter(line -> line.startsWith("version\t")).findFirst().orElseThrow()
                .split("\t")[1];
        Set<String> codecs = lines.stream().filter(line -> line.startsWith("codec\t"))
                .map(line -> line.split("\t")[1]).collect(Collectors.toSet());
        return new About(version, codecs);
    }

    @Override
    public ClientProgram with(SecureConnection connection) {
        return new ClientProgram(program.withEnvironment(connection.variables()));
    }

    @Override
    public void write(String bootstrapServers, Path records, Map<String, String> codecs) throws Exception {
        program.with(bootstrapServers, "write", records.toString())
                .with(codecs.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList())
                .output();
    }

    @Override
    public List<ReadRecord> read(String bootstrapServers, Collection<String> topics) throws Exception {
        try (Stream<String> lines = program.with(bootstrapServers, "read").with(List.copyOf(topics)).output()
                .lines()) {
            return lines.map(ReadRecord::of).toList();
        }
    }

    @Override
    public Description describe(String bootstrapServers, String topic) throws Exception {
        return Description.of(program.with(bootstrapServers, "describe", topic).output().lines().toList());
    }

    /** Writes a record and an offset in a transaction that commits, and both again in one that aborts. */
    void transact(String bootstrapServers, String topic) throws Exception {
        program.with(bootstrapServers, "transact", topic).output();
    }

    @Override
    public Command member(String bootstrapServers, String group, String topic, String strategy) {
        return program.with(bootstrapServers, "join", group, topic, strategy);
    }
}
