package io.tidemark.testing.system.healing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Damages the closed segments of random replicas, as a disk does. Each part of a partition is damaged on one replica
 * only, so that every record remains intact somewhere; a truncated file is one more.
 */
final class ClosedSegments {
    /** Larger than two batches of a producer, so that no batch is in two stripes with another one between them. */
    private static final int STRIPE_BYTES = 1 << 15;

    private static final int PAGE_BYTES = 4096;

    /** A part of a partition's segment that is damaged on one replica. */
    private record Stripe(TopicPartition partition, String file, long position) {}

    private final List<Path> directories;
    private final Random random;
    private final List<Stripe> stripes = new ArrayList<>();

    /** @param directories the log directories of the nodes */
    ClosedSegments(List<Path> directories, List<TopicPartition> partitions, Random random)
            throws IOException {
        this.directories = directories;
        this.random = random;
        for (TopicPartition partition : partitions) {
            List<Path> segments = segments(directories.getFirst(), partition);
            for (Path each : segments.subList(0, segments.size() - 1)) {
                long usable = Files.size(each) - STRIPE_BYTES;
                for (long position = 0; position < usable; position += 2 * STRIPE_BYTES)
                    stripes.add(new Stripe(partition, each.getFileName().toString(), position));
            }
        }
        Collections.shuffle(stripes, random);
    }

    private static List<Path> segments(Path directory, TopicPartition partition) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve(partition.toString()))) {
            return files.filter(each -> each.toString().endsWith(".log")).sorted().toList();
        }
    }

    /** Returns the content of all segments of a replica. */
    static byte[] content(Path directory, TopicPartition partition) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Path each : segments(directory, partition))
            all.writeBytes(Files.readAllBytes(each));
        return all.toByteArray();
    }

    int stripeCount() {
        return stripes.size();
    }

    void flipBit() throws IOException {
        Stripe stripe = stripes.removeFirst();
        long position = stripe.position() + random.nextInt(STRIPE_BYTES);
        try (RandomAccessFile file = open(stripe)) {
            file.seek(position);
            int before = file.read();
            file.seek(position);
            file.write(before ^ 1 << random.nextInt(Byte.SIZE));
        }
    }

    void zeroPage() throws IOException {
        Stripe stripe = stripes.removeFirst();
        try (RandomAccessFile file = open(stripe)) {
            file.seek(stripe.position() + PAGE_BYTES);
            file.write(new byte[PAGE_BYTES]);
        }
    }

    void truncateFile() throws IOException {
        try (RandomAccessFile file = open(stripes.removeFirst())) {
            file.setLength(file.length() / 2);
        }
    }

    private RandomAccessFile open(Stripe stripe) throws IOException {
        Path directory = directories.get(random.nextInt(directories.size()));
        return new RandomAccessFile(
                directory.resolve(stripe.partition().toString()).resolve(stripe.file()).toFile(), "rw");
    }
}
