package io.tidemark.deploy.recover;

import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionLogFormat;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.common.metadata.image.DeletionsImage;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.deploy.recover.FoundTransactions.IncompleteTransaction;
import io.tidemark.replication.directory.KafkaLogs;
import io.tidemark.replication.directory.StoredLog;
import io.tidemark.replication.log.LogConfig.RecordRules;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;

/** Reads a whole log of {@code __transaction_state} on a stopped node, once. Changes nothing. */
final class TransactionLogScan {
    /** The metadata never has more markers, so the oldest copies beyond these are dropped. */
    static final int MAX_COPIES = DeletionsImage.MAX_MARKERS;

    private final TransactionLogFormat format = new TransactionLogFormat();
    private final ByteBuffer window = ByteBuffer.allocate(BatchScanner.WHOLE_WINDOW_BYTES);
    /** By transactional id; no more than the coordinator had in its memory. */
    private final Map<String, StoredTransaction> open = new LinkedHashMap<>();
    private final SequencedSet<TopicHistory> copies = new LinkedHashSet<>();

    /** @param problems gets a sentence for each segment that is read only up to some damage */
    FoundTransactions read(Disk disk, Path logDirectory, StoredLog log, Consumer<String> problems)
            throws IOException {
        Path directory = logDirectory.resolve(log.id().topicPartition().toString());
        for (Path segment : KafkaLogs.segments(disk, directory).values()) {
            try (DiskFile file = disk.open(segment, Disk.Mode.READ)) {
                replay(file).ifPresent(why -> problems.accept(
                        "The last transactions in " + segment + " are not used: " + why + "."));
            }
        }
        return new FoundTransactions(log, open.values().stream()
                .map(each -> new IncompleteTransaction(each.producer().id(), each.startMs(), each.topics()))
                .toList(), List.copyOf(copies));
    }

    /** Returns the damage that has ended it early. */
    private Optional<String> replay(DiskFile segment) throws IOException {
        BatchScanner scanner = BatchScanner.ofBatches(segment, Math.toIntExact(segment.size()), window);
        for (; scanner.peek() == BatchScanner.Found.BATCH; scanner.advance()) {
            RecordBatch batch = new RecordBatch().wrap(batch(scanner, segment), 0);
            try (RecordInput records = new RecordInput(batch)) {
                for (int i = 0; i < batch.recordCount(); i++)
                    replayNext(records);
                records.requireEnd();
            } catch (IOException | RuntimeException malformed) {
                return Optional.of("the record at offset " + scanner.batch().baseOffset() + " is malformed");
            }
        }
        return scanner.peek() == BatchScanner.Found.END ? Optional.empty()
                : Optional.of("a batch is damaged, since " + scanner.damageReason());
    }

    private ByteBuffer batch(BatchScanner scanner, DiskFile segment) throws IOException {
        int size = scanner.batch().sizeInBytes();
        if (size <= window.capacity())
            return window.slice(scanner.batch().position(), size);
        ByteBuffer large = ByteBuffer.allocate(size);
        segment.read(large, scanner.position());
        return large.flip();
    }

    private void replayNext(RecordInput records) throws IOException {
        records.next(RecordRules.MAX_UNPACKED_BYTES);
        ByteBuffer key = records.bytes(records.number());
        TransactionRecord record = key == null ? null : format.read(key, records.bytes(records.number()));
        records.skipRemaining();
        if (record == null)
            return;
        if (record.markerCopy() != null)
            copies.addLast(record.markerCopy());
        else if (record.stored() != null && record.stored().state().isOpen())
            open.put(record.transactionalId(), record.stored());
        else
            open.remove(record.transactionalId());
        if (copies.size() > MAX_COPIES)
            copies.removeFirst();
    }
}
