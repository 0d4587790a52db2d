package io.tidemark.deploy.recover;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ImageReader;
import io.tidemark.common.metadata.image.ImageWriter;
import io.tidemark.common.metadata.image.MalformedSnapshot;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/**
 * An image that a node has on its disks. It stays encoded, since only that of one node is used.
 *
 * @param origin the controller's directory or the broker's file
 * @param writtenMs when that was last written, by the node's clock; only for the operator
 * @param voters the directory ids of the image's voters
 * @param records those of the image's snapshot, as a {@link MetadataBatch}
 */
record FoundMetadata(String origin, long writtenMs, long recoveryId, int epoch, long endOffset,
        List<Uuid> voters,
        ByteString records) {
    /** The latest quorum counts, and within it the order in which Raft compares logs. */
    static final Comparator<FoundMetadata> BY_PROGRESS = Comparator.comparingLong(FoundMetadata::recoveryId)
            .thenComparingInt(FoundMetadata::epoch).thenComparingLong(FoundMetadata::endOffset);

    static FoundMetadata of(Path origin, long writtenMs, ClusterImage image) {
        MetadataBatch.Builder records = MetadataBatch.newBuilder();
        new ImageWriter(image).forEachRemaining(records::addRecords);
        return new FoundMetadata(origin.toString(), writtenMs, QuorumRecovery.id(image), image.epoch(),
                image.endOffset(),
                image.quorum().voters().values().stream()
                        .map(each -> UuidValues.toUuid(each.getDirectoryId())).toList(),
                records.build().toByteString());
    }

    ClusterImage image() throws CommandException {
        return image(List::of);
    }

    /** Decodes the image, and replaces each record before the footer with the results of a function. */
    ClusterImage image(Function<MetadataRecord, List<MetadataRecord>> change) throws CommandException {
        try {
            ImageReader reader = new ImageReader();
            int added = 0;
            for (MetadataRecord was : MetadataBatch.parseFrom(records).getRecordsList()) {
                List<MetadataRecord> now = was.hasSnapshotFooter() ? List.of(countingAlso(was, added))
                        : change.apply(was);
                for (MetadataRecord each : now)
                    reader.accept(each);
                added += now.size() - 1;
            }
            return reader.finish();
        } catch (InvalidProtocolBufferException | MalformedSnapshot e) {
            throw new CommandException("The metadata from " + origin + " cannot be used: " + e.getMessage(),
                    e);
        }
    }

    private static MetadataRecord countingAlso(MetadataRecord footer, int added) {
        MetadataRecord.Builder now = footer.toBuilder();
        now.getSnapshotFooterBuilder().setRecords(footer.getSnapshotFooter().getRecords() + added);
        return now.build();
    }

    /** Whether the two share no voter, as when controllers with empty disks have formed a cluster with the same id. */
    boolean isUnrelatedTo(FoundMetadata other) {
        return recoveryId == other.recoveryId && !voters.isEmpty() && !other.voters.isEmpty()
                && Collections.disjoint(voters, other.voters);
    }
}
