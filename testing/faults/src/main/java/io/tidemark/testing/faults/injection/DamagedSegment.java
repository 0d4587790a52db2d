package io.tidemark.testing.faults.injection;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Damages a closed segment of one replica while the node runs.
 *
 * @param seed selects the segment and the place in it
 */
record DamagedSegment(Damage damage, int node, long seed) implements ClusterFault {
    private static final int PAGE_BYTES = 4_096;

    /** The kinds of damage. */
    enum Damage {
        FLIPPED_BIT("a flipped bit") {
            @Override
            void apply(RandomAccessFile file, Random random) throws IOException {
                long position = random.nextLong(file.length());
                file.seek(position);
                int wrong = file.read() ^ (1 << random.nextInt(Byte.SIZE));
                file.seek(position);
                file.write(wrong);
            }
        },
        TRUNCATED_FILE("a truncated file") {
            @Override
            void apply(RandomAccessFile file, Random random) throws IOException {
                file.setLength(random.nextLong(file.length()));
            }
        },
        ZEROED_PAGE("a zeroed page") {
            @Override
            void apply(RandomAccessFile file, Random random) throws IOException {
                long page = random.nextLong(file.length()) / PAGE_BYTES * PAGE_BYTES;
                file.seek(page);
                file.write(new byte[(int) Math.min(PAGE_BYTES, file.length() - page)]);
            }
        };

        private final String text;

        Damage(String text) {
            this.text = text;
        }

        /** Changes a file that is not empty. */
        abstract void apply(RandomAccessFile file, Random random) throws IOException;
    }

    static DamagedSegment choose(Damage damage, Choices choices) {
        return new DamagedSegment(damage, choices.node(), choices.random().nextLong());
    }

    @Override
    public void inject(TestBed bed) throws Exception {
        Random random = new Random(seed);
        List<Path> segments = closedSegments(bed.machines().logDirectory(node));
        if (segments.isEmpty())
            return;
        Path chosen = segments.get(random.nextInt(segments.size()));
        try (RandomAccessFile file = new RandomAccessFile(chosen.toFile(), "rw")) {
            if (file.length() > 0)
                damage.apply(file, random);
        }
    }

    /** Returns all closed segments of the topics that clients write to. */
    private static List<Path> closedSegments(Path logs) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> partitions = Files.list(logs)) {
            for (Path partition : partitions.filter(each -> isWritten(each)).sorted().toList()) {
                try (Stream<Path> files = Files.list(partition)) {
                    List<Path> segments = files.filter(each -> each.toString().endsWith(".log")).sorted()
                            .toList();
                    found.addAll(segments.subList(0, Math.max(0, segments.size() - 1)));
                }
            }
        }
        return found;
    }

    private static boolean isWritten(Path directory) {
        return Files.isDirectory(directory) && !directory.getFileName().toString().startsWith("__");
    }

    /** Lets the node search its logs; nothing may be damaged afterwards. */
    @Override
    public void heal(TestBed bed) throws Exception {
        OperatorCommand.run(bed, node, "log", "scrub", "--broker", String.valueOf(node));
    }

    @Override
    public String toString() {
        return damage.text + " in a closed segment of node " + node;
    }
}
