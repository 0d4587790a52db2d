package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Disk;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The name of a kept or deleted log's directory, and its {@code kept-offsets}: what is read is written alike. */
public final class KeptLogFuzzer implements FuzzTarget {
    private static final Path LOG = Path.of("/log");

    @Override
    public List<byte[]> validInputs() {
        TopicPartition partition = new TopicPartition("orders", 3);
        return Stream.of(PartitionDirectoryName.kept(partition, new Uuid(7, 7)),
                PartitionDirectoryName.toDeleteAt(partition, 9, new SeededRandomness(0)))
                .map(name -> FuzzInput.of(name.toString(),
                        "0 2 9 8 4 9 clean\n".getBytes(StandardCharsets.UTF_8)))
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        FuzzInput in = new FuzzInput(input);
        return acceptsName(in.text()) && acceptsOffsets(in.rest());
    }

    private static boolean acceptsName(String text) {
        PartitionDirectoryName name = PartitionDirectoryName.parse(text);
        if (name == null || text.length() > PartitionDirectoryName.MAX_LENGTH)
            return false;
        assertThat(name).hasToString(text);
        assertThat(name.deleteAtMs()).isNotNegative();
        if (name.role() == PartitionDirectoryName.Role.KEPT)
            assertThat(PartitionDirectoryName.kept(name.topicPartition(), name.keptTopicId()))
                    .isEqualTo(name);
        return true;
    }

    /** The file has no checksum, and a start beyond the end would delete all records of the log. */
    private static boolean acceptsOffsets(byte[] content) throws IOException {
        Disk disk = new SimulatedDisk(0);
        disk.createDirectories(LOG);
        KeptOffsets.file(disk, LOG).write(ByteBuffer.wrap(content));
        KeptOffsets offsets = KeptOffsets.read(disk, LOG);
        assertThat(offsets.logStartOffset()).isNotNegative().isLessThanOrEqualTo(offsets.endOffset());
        offsets.write(disk, LOG);
        assertThat(KeptOffsets.read(disk, LOG)).isEqualTo(offsets);
        return offsets.endOffset() < Long.MAX_VALUE;
    }
}
