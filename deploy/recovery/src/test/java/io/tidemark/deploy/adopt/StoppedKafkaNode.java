package io.tidemark.deploy.adopt;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Disk;
import io.tidemark.controller.inspect.MetadataDirectory;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.DurableDirectory;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The disk of a killed Kafka node with both roles, two log directories, and ten records of {@code orders}. */
final class StoppedKafkaNode {
    static final List<Path> DIRECTORIES = List.of(Path.of("/data/1"), Path.of("/data/2"));
    static final Path METADATA = Path.of("/data/1/__cluster_metadata-0");
    static final Path ORDERS = Path.of("/data/2/orders-0");
    static final String SEGMENT = "00000000000000000000.log";

    final SimulatedDisk disk;
    final List<String> progress = new ArrayList<>();
    private final int id;
    String settings = "";

    StoppedKafkaNode(int id, long seed) throws IOException {
        this.id = id;
        disk = new SimulatedDisk(seed);
        write(Path.of("/data/1/meta.properties"),
                "#Kafka\nversion=1\ncluster.id=shop\nnode.id=%d\ndirectory.id=%s\n".formatted(id,
                        new Uuid(id, 1)));
        write(Path.of("/data/2/meta.properties"),
                "version=0\ncluster.id=shop\nbroker.id=%d\ndirectory.id=%s\n".formatted(id, new Uuid(id, 2)));
        write(METADATA.resolve("quorum-state"),
                "{\"currentVoters\":[{\"voterId\":1},{\"voterId\":2},{\"voterId\":3}]}");
        write(ORDERS.resolve("partition.metadata"), "version: 0\ntopic_id: " + KafkaHistory.ORDERS);
        setMetadata(new KafkaHistory());
        setRecords(4, 10);
    }

    void setMetadata(KafkaHistory history) throws IOException {
        new AtomicFile(disk, METADATA.resolve(SEGMENT)).write(history.bytes());
    }

    void setRecords(int leaderEpoch, int count) throws IOException {
        write(ORDERS.resolve("leader-epoch-checkpoint"), "0\n1\n" + leaderEpoch + " 0\n");
        new AtomicFile(disk, ORDERS.resolve(SEGMENT)).write(MemoryRecords.withRecords(0, Compression.NONE,
                leaderEpoch,
                Collections.nCopies(count, new SimpleRecord(new byte[1])).toArray(SimpleRecord[]::new))
                .buffer());
    }

    void write(Path file, String text) throws IOException {
        DurableDirectory.create(disk, Objects.requireNonNull(file.getParent()));
        new AtomicFile(disk, file).write(text);
    }

    Adoption adoption() throws ConfigException {
        return new Adoption(disk,
                new ConfigLoader(disk, Path.of("/"), Map.of()).parse(StandardCharsets.UTF_8.encode("""
                        node.id=%d
                        log.dirs=/data/1,/data/2
                        controller.quorum.voters=1@one.invalid:9093,2@two.invalid:9093,3@three.invalid:9093
                        """.formatted(id) + settings)).config(), progress::add);
    }

    ClusterImage firstImage() throws Exception {
        MetadataDirectory directory = new MetadataDirectory(disk, METADATA);
        return directory.read(directory.newestSnapshot().orElseThrow());
    }

    /** The content of all files, without the locks and temporary files that a crash leaves. */
    Map<Path, ByteBuffer> files() throws Exception {
        return files(Path.of("/data"));
    }

    Map<Path, ByteBuffer> files(Path directory) throws Exception {
        Map<Path, ByteBuffer> files = new TreeMap<>();
        for (Disk.Entry entry : disk.list(directory)) {
            Path path = directory.resolve(entry.name());
            if (entry.isDirectory())
                files.putAll(files(path));
            else if (!entry.name().matches("\\.lock|.*\\.tmp"))
                files.put(path, Objects.requireNonNull(new AtomicFile(disk, path).read(1 << 20)));
        }
        return files;
    }
}
