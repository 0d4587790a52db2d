package io.tidemark.broker.rest.write;

import io.tidemark.broker.peer.ProducerSession;
import io.tidemark.common.digest.Digests;
import io.tidemark.common.status.Delegation;
import io.tidemark.replication.producer.DerivedProducerIds;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a write with an idempotency key: a digest of its user, its key and all its records. Each node derives
 * the same producers from it, so the leaders recognize the batches of a repeated write, and those of no other.
 *
 * <p>Nodes of different releases must agree on the bytes that are digested. Immutable.
 */
final class RequestDigest {
    private final byte[] digest;
    private final boolean hasSendersTime;

    /** @param records the submitted ones, encoded; only the former tell the sender's choices from the gateway's */
    RequestDigest(Delegation user, IdempotencyKey key, List<SubmittedRecord> submitted,
            List<OutgoingRecord> records) {
        MessageDigest all = Digests.sha256();
        List.of(user.getPrincipalType(), user.getPrincipalName(), key.value())
                .forEach(each -> add(all, ByteBuffer.wrap(Utils.utf8(each))));
        for (int i = 0; i < records.size(); i++) {
            OutgoingRecord record = records.get(i);
            add(all, submitted.get(i).partition());
            add(all, submitted.get(i).timestampMs());
            add(all, record.key);
            add(all, record.value);
            add(all, record.headers.length);
            for (Header each : record.headers) {
                add(all, ByteBuffer.wrap(Utils.utf8(each.key())));
                add(all, Utils.wrapNullable(each.value()));
            }
        }
        digest = all.digest();
        hasSendersTime = submitted.stream().anyMatch(each -> each.timestampMs() != RecordBatch.NO_TIMESTAMP);
    }

    private static void add(MessageDigest to, long number) {
        to.update(ByteBuffer.allocate(Long.BYTES).putLong(0, number));
    }

    private static void add(MessageDigest to, @Nullable ByteBuffer bytes) {
        add(to, bytes == null ? -1 : bytes.remaining());
        if (bytes != null)
            to.update(bytes.duplicate());
    }

    /** Returns the partition of the records without a key. A repeat must get the same, even if it has no leader. */
    int keylessPartition(int partitionCount) {
        return Math.floorMod(ByteBuffer.wrap(digest).getLong(), partitionCount);
    }

    /**
     * Returns the producer of some records in one partition. If partitions are added before a repeat, a partition may get
     * other records of the request, and those must not pass for the earlier ones. The epoch adds 15 bits to the id's 60:
     * if only the ids of two writes are equal, the later one is stored or refused, but is no duplicate.
     *
     * @param indexes the places in the request of the partition's records, from the producer's first one on
     */
    ProducerSession producer(List<Integer> indexes) {
        MessageDigest part = Digests.sha256();
        part.update(digest);
        indexes.forEach(each -> add(part, each));
        ByteBuffer bits = ByteBuffer.wrap(part.digest());
        return new ProducerSession(null, DerivedProducerIds.ofKey(bits.getLong(), hasSendersTime),
                (short) (bits.getShort() & Short.MAX_VALUE));
    }
}
