package io.tidemark.replication.checkpoint;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/**
 * Records that a log was in sync while it was empty. That tells a partition that has never had a record from one whose
 * disk was replaced, without asking the remote storage. The file has one line: the topic id, and the leader epoch in which
 * the replica led, or {@link #FOLLOWER}. It is not synced, since a lost one only makes the leader ask the store. Blocks.
 *
 * @param directory that of the partition
 */
public record EmptyLogMarker(Disk disk, Path directory, Uuid topicId) {
    public static final String FILE_NAME = "empty-log";

    /** In place of a leader epoch. */
    public static final int FOLLOWER = -1;

    private static final int MAX_BYTES = 64;
    private static final Pattern LINE = Pattern.compile("(\\S+) (-1|\\d{1,9})\n");

    public void write(int leaderEpoch) throws IOException {
        file().writeUnsynced(
                ByteBuffer.wrap((topicId + " " + leaderEpoch + "\n").getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the leader epoch; nothing if the file is missing, unreadable, or of another topic. */
    public OptionalInt read() {
        try {
            Matcher line = LINE.matcher(String.valueOf(file().readText(MAX_BYTES)));
            return line.matches() && line.group(1).equals(topicId.toString())
                    ? OptionalInt.of(Integer.parseInt(line.group(2))) : OptionalInt.empty();
        } catch (IOException | CorruptStateFileException unreadable) {
            return OptionalInt.empty();
        }
    }

    private AtomicFile file() {
        return new AtomicFile(disk, directory.resolve(FILE_NAME));
    }
}
