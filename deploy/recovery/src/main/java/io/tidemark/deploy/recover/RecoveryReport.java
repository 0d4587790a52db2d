package io.tidemark.deploy.recover;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.common.digest.Digests;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.metadata.record.VoterAdded;
import io.tidemark.common.port.Disk;
import io.tidemark.controller.storage.SecretFiles;
import io.tidemark.deploy.recover.FoundTransactions.IncompleteTransaction;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.StoredLog;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * What one stopped node has on its disks. Its file has a CRC-32C of the rest, the format's version, and these fields in
 * Kafka's flexible encoding.
 *
 * @param clusterId empty if all of the node's directories are new
 * @param isShared whether it was written for other nodes, and not for a recovery from this node alone
 * @param recoveryId the last recovery that the node has seen
 * @param voter a controller's identity in the new quorum; null for a node that is only a broker
 * @param metadata the newest that the node has; null if it has none
 * @param uploadedTopics those with segments in remote storage, although the node's metadata does not enable it
 * @param problems sentences about what could not be read
 */
record RecoveryReport(int nodeId, String clusterId, boolean isShared, long recoveryId,
        @Nullable VoterAdded voter,
        @Nullable FoundMetadata metadata, List<StoredLog> logs, List<FoundTransactions> transactions,
        List<Uuid> uploadedTopics, List<String> problems) {
    private static final int VERSION = 1;

    /** A partition takes about 50 bytes, and a log 45 and its topic's name. */
    private static final int MAX_BYTES = 256 << 20;

    private static final Pattern NAME = Pattern.compile("node-\\d+\\.recovery");

    String fileName() {
        return "node-" + nodeId + ".recovery";
    }

    /** Writes a file that only its owner can read, since the metadata has secrets. */
    void write(Disk disk, Path file) throws IOException {
        SecretFiles.protect(disk, file.resolveSibling(file.getFileName() + AtomicFile.TEMPORARY_SUFFIX));
        ByteBuffer body = encode();
        new AtomicFile(disk, file)
                .write(ByteBuffer.allocate(Integer.BYTES + body.remaining())
                        .putInt((int) Digests.crc32c(body)).put(body)
                        .flip());
    }

    static List<RecoveryReport> readAll(Disk disk, Path folder)
            throws IOException, CorruptStateFileException {
        List<RecoveryReport> reports = new ArrayList<>();
        for (String name : disk.names(folder).stream().filter(NAME.asMatchPredicate()).toList())
            reports.add(read(disk, folder.resolve(name)));
        return reports;
    }

    static RecoveryReport read(Disk disk, Path file) throws IOException, CorruptStateFileException {
        ByteBuffer bytes = new AtomicFile(disk, file).read(MAX_BYTES);
        if (bytes == null || bytes.remaining() <= Integer.BYTES
                || bytes.getInt() != (int) Digests.crc32c(bytes))
            throw new CorruptStateFileException(file, "its checksum is wrong; copy it from its node again");
        if (bytes.get() != VERSION)
            throw new CorruptStateFileException(file,
                    "its format is unknown; use one release of Tidemark on all nodes");
        try {
            return decode(new FieldReader(bytes));
        } catch (InvalidProtocolBufferException | IllegalArgumentException | BufferUnderflowException e) {
            throw new CorruptStateFileException(file, "its content is invalid; repeat --prepare on its node");
        }
    }

    ByteBuffer encode() {
        FieldWriter out = new FieldWriter().int8(VERSION)
                .bytes(voter == null ? ByteString.EMPTY : voter.toByteString())
                .int32(nodeId).compactString(clusterId).int8(isShared ? 1 : 0).int64(recoveryId)
                .int8(metadata == null ? 0 : 1);
        if (metadata != null)
            out.compactString(metadata.origin()).int64(metadata.writtenMs()).int64(metadata.recoveryId())
                    .int32(metadata.epoch()).int64(metadata.endOffset())
                    .compactArray(metadata.voters(), out::uuid)
                    .bytes(metadata.records());
        return out.compactArray(logs, each -> encode(each, out))
                .compactArray(transactions, each -> encode(each, out))
                .compactArray(uploadedTopics, out::uuid).compactStrings(problems).written();
    }

    private static void encode(StoredLog log, FieldWriter out) {
        out.uuid(log.id().topicId()).int32(log.id().partition()).compactString(log.id().topic())
                .int32(log.lastEpoch()).int64(log.endOffset()).int32(log.highestEpoch())
                .int64(log.highestProducerId()).int8(log.isKept() ? 1 : 0);
    }

    private static void encode(FoundTransactions found, FieldWriter out) {
        encode(found.log(), out);
        out.compactArray(found.open(),
                each -> out.int64(each.producerId()).int64(each.startMs()).compactStrings(each.topics()));
        out.compactArray(found.markerCopies(), each -> out.bytes(each.toByteString()));
    }

    private static RecoveryReport decode(FieldReader in) throws IOException {
        ByteString voter = in.byteString();
        return new RecoveryReport(in.int32(), in.compactString(), in.int8() != 0, in.int64(),
                voter.isEmpty() ? null : VoterAdded.parseFrom(voter),
                in.int8() == 0 ? null : decodeMetadata(in),
                in.compactArray(() -> decodeLog(in)), decodeTransactions(in), in.compactArray(in::uuid),
                in.compactArray(in::compactString));
    }

    private static FoundMetadata decodeMetadata(FieldReader in) {
        return new FoundMetadata(in.compactString(), in.int64(), in.int64(), in.int32(), in.int64(),
                in.compactArray(in::uuid), in.byteString());
    }

    private static List<FoundTransactions> decodeTransactions(FieldReader in) throws IOException {
        List<FoundTransactions> found = new ArrayList<>();
        for (int left = in.compactCount(); left > 0; left--) {
            StoredLog log = decodeLog(in);
            List<IncompleteTransaction> open = in.compactArray(
                    () -> new IncompleteTransaction(in.int64(), in.int64(),
                            in.compactArray(in::compactString)));
            List<TopicHistory> copies = new ArrayList<>();
            for (ByteString each : in.compactArray(in::byteString))
                copies.add(TopicHistory.parseFrom(each));
            found.add(new FoundTransactions(log, open, copies));
        }
        return found;
    }

    private static StoredLog decodeLog(FieldReader in) {
        TopicIdPartition id = new TopicIdPartition(in.uuid(), in.int32(), in.compactString());
        if (id.partition() < 0)
            throw new IllegalArgumentException("The partition's number is negative: " + id);
        return new StoredLog(id, in.int32(),
                in.int64(),
                in.int32(), in.int64(), in.int8() != 0);
    }
}
