package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CheckpointText;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory's copy of the node's {@link RecordLosses}: the file {@code .tidemark_record_losses}, which exists only
 * while there are any. It is a {@link CheckpointText} with the lines
 * {@code TOPIC PARTITION TOPIC_ID STATE CAUSE START_OFFSET END_OFFSET SINCE_MS}. One thread at a time may write.
 */
final class RecordLossFile {
    static final String FILE_NAME = ".tidemark_record_losses";

    private static final int FIELDS = 8;
    private static final int MAX_BYTES = 256 << 20;
    private static final Logger LOG = LoggerFactory.getLogger(RecordLossFile.class);

    private final AtomicFile file;
    private final RecordLosses losses;
    private volatile long writtenVersion;

    RecordLossFile(Disk disk, Path directory, RecordLosses losses) {
        this.file = new AtomicFile(disk, directory.resolve(FILE_NAME));
        this.losses = losses;
    }

    RecordLosses losses() {
        return losses;
    }

    /** Adds the file's content to the losses. Blocks. */
    void read() throws IOException {
        try {
            String text = file.readText(MAX_BYTES);
            if (text != null)
                CheckpointText.parse(file.path(), text, FIELDS, this::add);
        } catch (CorruptStateFileException e) {
            LOG.warn("Ignoring an invalid list of lost records: {}", e.getMessage());
        }
    }

    private void add(int line, String[] fields) throws CorruptStateFileException {
        try {
            losses.add(new TopicPartition(fields[0], Integer.parseInt(fields[1])),
                    new RecordLoss(Uuid.fromString(fields[2]), RecordLoss.State.valueOf(fields[3]),
                            RecordLoss.Cause.valueOf(fields[4]), Long.parseLong(fields[5]),
                            Long.parseLong(fields[6]), Long.parseLong(fields[7])));
        } catch (IllegalArgumentException e) {
            throw new CorruptStateFileException(file.path(), line,
                    CheckpointText.abbreviate(String.valueOf(e.getMessage())));
        }
    }

    /** Whether the file is up to date. Does not block. */
    boolean isWritten() {
        return writtenVersion == losses.version();
    }

    /** Writes the file if it is out of date; returns when it is synced to disk. */
    void write() throws IOException {
        long version = losses.version();
        if (version == writtenVersion)
            return;
        List<Map.Entry<TopicPartition, RecordLoss>> all = losses.all();
        StringBuilder text = CheckpointText.begin(all.size());
        all.forEach(each -> text.append(line(each.getKey(), each.getValue())));
        if (all.isEmpty())
            file.delete();
        else
            file.write(text.toString());
        writtenVersion = version;
    }

    private static String line(TopicPartition partition, RecordLoss loss) {
        return partition.topic() + " " + partition.partition() + " " + loss.topicId() + " " + loss.state()
                + " " + loss.cause() + " " + loss.startOffset() + " " + loss.endOffset() + " "
                + loss.sinceMs() + "\n";
    }
}
