package io.tidemark.testing.system.clients;

import io.tidemark.testing.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A group member: a process that reads until it is killed, and the records that it has read so far. */
final class GroupMember implements AutoCloseable {
    private final Process process;
    private final Path out;
    private final Path err;

    private GroupMember(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /** Starts a member whose output goes to files named {@code name}. */
    static GroupMember start(Command command, Path directory, String name) throws IOException {
        Path out = directory.resolve(name + ".out");
        Path err = directory.resolve(name + ".err");
        return new GroupMember(command.start(out, err), out, err);
    }

    /** Returns the records in the order in which the member read them. */
    List<ReadRecord> read() throws IOException {
        String text = Files.readString(out);
        // The last line may be incomplete.
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().map(ReadRecord::of).toList();
    }

    /** Returns the records after the first {@code count}. */
    List<ReadRecord> readAfter(int count) throws IOException {
        List<ReadRecord> all = read();
        return all.subList(count, all.size());
    }

    static Set<Integer> partitions(List<ReadRecord> read) {
        return read.stream().map(ReadRecord::partition).collect(Collectors.toSet());
    }

    /** Fails with the member's error output if its process has ended. */
    void assertRuns() throws IOException {
        if (!process.isAlive())
            throw new AssertionError("a member ended with %d; it said:%n%s".formatted(process.exitValue(),
                    Files.readString(err)));
    }

    /** Returns the error output. */
    String complaints() throws IOException {
        return Files.readString(err);
    }

    /** Sends SIGKILL, so that the member does not leave the group, and waits until the process has ended. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
