package io.tidemark.deploy.adopt;

import com.google.protobuf.ByteString;
import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.common.digest.Digests;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.VoterAdded;
import io.tidemark.common.port.Disk;
import io.tidemark.controller.storage.SecretFiles;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.DurableDirectory;
import io.tidemark.replication.directory.KafkaLogs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/**
 * The folder with a file {@code node-ID.report} for each node. A file has a CRC-32C of the rest, the format's version,
 * and the fields of a {@link NodeReport} in Kafka's flexible encoding.
 */
public record ReportFolder(Disk disk, Path path) {
    private static final int VERSION = 1;
    /** A partition takes about 60 bytes, and a replica 32. */
    private static final int MAX_BYTES = 256 << 20;
    private static final Pattern NAME = Pattern.compile("node-\\d+\\.report");

    /** Writes a file that only its owner can read, since the metadata has secrets. */
    Path write(NodeReport report) throws IOException {
        Path file = path.resolve("node-" + report.nodeId() + ".report");
        DurableDirectory.create(disk, path);
        SecretFiles.protect(disk, path.resolve(file.getFileName() + AtomicFile.TEMPORARY_SUFFIX));
        ByteBuffer body = encode(report);
        new AtomicFile(disk, file).write(ByteBuffer.allocate(Integer.BYTES + body.remaining())
                .putInt((int) Digests.crc32c(body)).put(body).flip());
        return file;
    }

    List<NodeReport> read() throws IOException, CorruptStateFileException {
        List<NodeReport> reports = new ArrayList<>();
        for (String name : disk.names(path).stream().filter(NAME.asMatchPredicate()).toList()) {
            Path file = path.resolve(name);
            ByteBuffer bytes = new AtomicFile(disk, file).read(MAX_BYTES);
            if (bytes == null || bytes.remaining() <= Integer.BYTES
                    || bytes.getInt() != (int) Digests.crc32c(bytes))
                throw new CorruptStateFileException(file,
                        "its checksum is wrong; copy it from its node again");
            if (bytes.get() != VERSION)
                throw new CorruptStateFileException(file,
                        "its format is unknown; use one release of Tidemark on all nodes");
            reports.add(decode(new FieldReader(bytes)));
        }
        return reports;
    }

    private static ByteBuffer encode(NodeReport report) {
        NodeReport.Quorum quorum = report.quorum();
        FieldWriter out = new FieldWriter().int8(VERSION).compactString(report.clusterId())
                .int32(report.nodeId());
        out.compactArray(quorum.voters().entrySet(),
                voter -> out.int32(voter.getKey()).uuid(voter.getValue()));
        out.int32(quorum.lastEpoch()).int64(quorum.endOffset());
        out.bytes(report.voter() == null ? ByteString.EMPTY : report.voter().toByteString());
        NodeReport.Broker broker = report.broker();
        out.int8(broker == null ? 0 : 1);
        if (broker != null)
            out.int32(broker.minInsyncReplicas()).compactArray(broker.directories(), out::uuid).compactArray(
                    broker.replicas(),
                    end -> out.uuid(end.topicId()).int32(end.partition()).int32(end.lastEpoch())
                            .int64(end.endOffset()));
        return out.bytes(MetadataBatch.newBuilder().addAllRecords(report.metadata()).build().toByteString())
                .written();
    }

    private static NodeReport decode(FieldReader in) throws IOException {
        String clusterId = in.compactString();
        int nodeId = in.int32();
        SortedMap<Integer, Uuid> voters = new TreeMap<>();
        for (int left = in.compactCount(); left > 0; left--)
            voters.put(in.int32(), in.uuid());
        NodeReport.Quorum quorum = new NodeReport.Quorum(in.int32(), in.int64(), voters);
        ByteString voter = in.byteString();
        NodeReport.Broker broker = in.int8() == 0 ? null : new NodeReport.Broker(in.int32(),
                in.compactArray(in::uuid),
                in.compactArray(() -> new KafkaLogs.End(in.uuid(), in.int32(), in.int32(), in.int64())));
        return new NodeReport(clusterId, nodeId, quorum, voter.isEmpty() ? null : VoterAdded.parseFrom(voter),
                broker,
                MetadataBatch.parseFrom(in.byteString()).getRecordsList());
    }
}
