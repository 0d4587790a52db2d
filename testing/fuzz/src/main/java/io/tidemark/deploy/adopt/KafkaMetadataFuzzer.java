package io.tidemark.deploy.adopt;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.MalformedSnapshot;
import io.tidemark.common.port.Disk;
import io.tidemark.common.sasl.TokenSecret;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import io.tidemark.testing.fuzz.ImageRoundTrip;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Kafka's metadata records, each after its length in one byte. They follow the log of a small cluster. An adoption
 * either refuses them, or results in metadata that a node can load from its first snapshot.
 */
public final class KafkaMetadataFuzzer implements FuzzTarget {
    private static final Path DIRECTORY = Path.of("/metadata");

    private final NodeConfig config = NodeConfigs.of("delegation.token.secret.key=secret");
    private final List<ByteBuffer> cluster = values(new KafkaHistory());

    @Override
    public List<byte[]> validInputs() {
        ByteBuffer key = ByteBuffer.allocate(4);
        List<Integer> brokers = List.of(1, 2);
        return Stream.of(new KafkaHistory().broker(4).add(8, 0, out -> out.int32(4).int64(104).varint(0))
                .add(17, 2, out -> out.int32(4).int64(104).varint(1).tagged(0, ByteBuffer.allocate(1))),
                new KafkaHistory().feature("group.version", 1).config("retention.ms", "5")
                        .config("segment.ms", null),
                new KafkaHistory().withoutFields(23).acl(1, "10.0.0.1").withoutFields(24),
                new KafkaHistory().isr(1, 2).eligible(3).add(28, 0, out -> out.compactString("").varint(0)),
                new KafkaHistory().add(9, 0, out -> out.uuid(KafkaHistory.ORDERS).varint(0))
                        .add(2, 0, out -> out.compactString("new").uuid(KafkaHistory.ORDERS).varint(0))
                        .add(3, 0,
                                out -> out.int32(0).uuid(KafkaHistory.ORDERS).compactInt32s(brokers)
                                        .compactInt32s(brokers)
                                        .varint(1).varint(1).int32(1).int32(4).int32(9).varint(0)),
                new KafkaHistory().add(11, 0,
                        out -> out.compactString("ann").int8(1).compactBytes(key.duplicate())
                                .compactBytes(key.duplicate()).compactBytes(key.duplicate()).int32(4096)
                                .varint(0)),
                new KafkaHistory().add(10, 0, out -> out.compactString("User:ann").compactString("User:ann")
                        .compactStrings(List.of("User:bob")).int64(1).int64(3).int64(2).compactString("id")
                        .varint(0)),
                new KafkaHistory().add(14, 0,
                        out -> out.varint(2).compactString("user").compactString("ann").varint(0)
                                .compactString("producer_byte_rate").int64(Double.doubleToLongBits(1e6))
                                .int8(0).varint(0)))
                .map(this::input).toList();
    }

    private byte[] input(KafkaHistory history) {
        return FuzzInput.of(values(history).stream().skip(cluster.size())
                .map(value -> FuzzInput.of(value.remaining(), value)).toArray());
    }

    private static List<ByteBuffer> values(KafkaHistory history) {
        List<ByteBuffer> values = new ArrayList<>();
        MemoryRecords.readableRecords(history.bytes()).records().forEach(each -> values.add(each.value()));
        return values;
    }

    @Override
    public boolean accepts(byte[] input) throws IOException, MalformedSnapshot {
        ClusterImage image;
        try {
            KafkaMetadata metadata = new KafkaMetadata(TokenSecret.of(config));
            NodeReport.Quorum quorum = KafkaMetadataLog.read(diskWith(input), DIRECTORY, metadata);
            image = new NodeReport("cluster", 1, quorum, null, null, metadata.toRecords()).image();
            AdoptionRules.requireNone(AdoptionRules.problems(image, config));
        } catch (CorruptStateFileException | CommandException _) {
            return false;
        }
        AdoptionRules.warnings(image, config);
        ImageRoundTrip.check(image);
        return true;
    }

    private Disk diskWith(byte[] input) throws IOException {
        List<ByteBuffer> values = new ArrayList<>(cluster);
        for (int at = 1; at <= input.length; at += values.getLast().remaining() + 1)
            values.add(ByteBuffer.wrap(input, at,
                    Math.min(Byte.toUnsignedInt(input[at - 1]), input.length - at)));
        Disk disk = new SimulatedDisk(0);
        disk.createDirectories(DIRECTORY);
        new AtomicFile(disk, DIRECTORY.resolve("00000000000000000000.log")).write(MemoryRecords
                .withRecords(0L, Compression.NONE, 1,
                        values.stream().map(SimpleRecord::new).toArray(SimpleRecord[]::new))
                .buffer());
        return disk;
    }

}
