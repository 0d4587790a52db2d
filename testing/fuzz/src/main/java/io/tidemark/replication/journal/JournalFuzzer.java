package io.tidemark.replication.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A journal whose checksums fit whatever the input puts into its header and frames. The offline tools predict the replay,
 * which changes no file outside the logs and leaves nothing to replay.
 */
public final class JournalFuzzer implements FuzzTarget {
    private static final Path DATA = Path.of("/data");
    private static final Path SEGMENT = DATA.resolve("t-0/0.log");
    private static final List<Path> OTHERS = List.of(Path.of("/o/0.log"), DATA.resolve("0.log"));
    private static final int BLOCK = TailLimits.BLOCK_BYTES;
    private static final int BLOCKS = 4;
    private static final int HEADER_BYTES = 16;
    private static final long SALT = 7;
    private static final long GENERATION = 1;

    @Override
    public List<byte[]> validInputs() {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).putInt(2 * BLOCK).putInt(2).putLong(5).flip();
        return List.of(FuzzInput.of(header, frame(5, 3), frame(6, 7), frame(7, 1)));
    }

    private static byte[] frame(int sequence, long position) {
        byte[] name = DATA.relativize(SEGMENT).toString().getBytes(UTF_8);
        ByteBuffer entry = ByteBuffer.allocate(BLOCK).putLong(GENERATION).putLong(position)
                .putInt(Integer.BYTES)
                .putShort((short) name.length).put(name).putInt(sequence).flip();
        return FuzzInput.of(sequence, entry.remaining(), entry);
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        Disk disk = new SimulatedDisk(0);
        ByteBuffer before = ByteBuffer.wrap(new byte[] {1, 2, 3});
        for (Path each : List.of(SEGMENT, OTHERS.getFirst(), OTHERS.getLast()))
            create(disk, each, before.duplicate());
        writeJournal(disk, new FuzzInput(input));

        JournalReplay replay = new JournalReplay(disk, DATA);
        boolean isWhole = replay.findProblem(true) == null;
        ByteBuffer predicted = contentOf(JournaledView.of(disk, DATA), SEGMENT);
        AtomicBoolean isLossRecorded = new AtomicBoolean();
        replay.run(true, () -> isLossRecorded.set(true));

        assertThat(isLossRecorded.get()).isEqualTo(!isWhole);
        assertThat(disk.size(SEGMENT)).isEqualTo(predicted.remaining());
        for (Path each : OTHERS)
            assertThat(contentOf(disk, each)).isEqualTo(before);
        assertThat(replay.findProblem(false)).isNull();
        return isWhole;
    }

    private static void create(Disk disk, Path file, ByteBuffer content) throws IOException {
        Path folder = file.resolveSibling("");
        disk.createDirectories(folder);
        GenerationMarker.set(disk, folder, GENERATION);
        try (DiskFile open = disk.open(file, Disk.Mode.APPEND)) {
            open.overwrite(content, 0);
        }
    }

    private static void writeJournal(Disk disk, FuzzInput in) throws IOException {
        ByteBuffer fields = ByteBuffer.wrap(in.bytes(HEADER_BYTES));
        JournalHeader header = new JournalHeader(SALT, fields.getInt(), fields.getInt(), fields.getLong(),
                true);
        try (DiskFile file = disk.open(DATA.resolve(JournalHeader.FILE_NAME), Disk.Mode.APPEND)) {
            header.write(file);
            for (int block = 0; block < BLOCKS; block++) {
                ByteBuffer buffer = ByteBuffer.allocate(BLOCK);
                Frame frame = new Frame(buffer);
                frame.clear(BLOCK);
                long sequence = in.index(256);
                buffer.put(in.bytes(in.index(256)));
                file.overwrite(sequence == 0 ? ByteBuffer.allocate(BLOCK) : frame.encode(SALT, sequence),
                        header.positionOf(0) + (long) block * BLOCK);
            }
        }
    }

    private static ByteBuffer contentOf(Disk disk, Path file) throws IOException {
        ByteBuffer content = ByteBuffer.allocate((int) disk.size(file));
        try (DiskFile open = disk.open(file, Disk.Mode.READ)) {
            open.read(content, 0);
        }
        return content.flip();
    }
}
