package io.tidemark.deploy.recover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.transaction.state.StoredProducer;
import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionLogFormat;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.directory.StoredLog;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * The files of a stopped node's log of {@code __transaction_state}, one of which is the input. Damage must not keep the
 * node from taking part in a recovery, so the other nodes must be able to read its report.
 */
public final class StoredLogFuzzer implements FuzzTarget {
    private static final Path DATA = Path.of("/data");
    private static final Path LOG = DATA.resolve("__transaction_state-0");
    private static final String SEGMENT = "00000000000000000000.log";
    private static final int CHECKSUM_START = 17;
    private static final int CHECKSUM_END = CHECKSUM_START + Integer.BYTES;

    private record LogFile(String name, ByteBuffer content) {}

    private final List<LogFile> intact = List.of(new LogFile(SEGMENT, transactions()),
            new LogFile("00000000000000000000.index", ByteBuffer.allocate(2 * Integer.BYTES).putInt(0, 1)),
            new LogFile("leader-epoch-checkpoint", UTF_8.encode("0\n1\n3 0\n")),
            new LogFile("partition.metadata", UTF_8.encode("version: 0\ntopic_id: " + new Uuid(7, 7))));

    @Override
    public List<byte[]> validInputs() {
        return intact.stream().map(each -> FuzzInput.of(intact.indexOf(each), 1, each.content)).toList();
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        Disk disk = diskWith(new FuzzInput(input));
        List<String> problems = new ArrayList<>();
        List<StoredLog> logs = StoredLog.allIn(disk, DATA, problems::add);
        List<FoundTransactions> transactions = new ArrayList<>();
        for (StoredLog each : logs)
            transactions.add(new TransactionLogScan().read(disk, DATA, each, problems::add));
        RecoveryReport report = new RecoveryReport(1, "ours", true, QuorumRecovery.NONE, null, null, logs,
                transactions, List.of(), problems);
        Path file = DATA.resolve(report.fileName());
        report.write(disk, file);
        assertThat(RecoveryReport.read(disk, file).logs()).isEqualTo(logs);
        return problems.isEmpty();
    }

    private Disk diskWith(FuzzInput in) throws IOException {
        String name = in.choice(intact).name;
        boolean hasRightChecksum = in.flag() && name.equals(SEGMENT);
        ByteBuffer content = ByteBuffer.wrap(in.rest());
        if (hasRightChecksum && content.limit() >= CHECKSUM_END) {
            CRC32C checksum = new CRC32C();
            checksum.update(content.duplicate().position(CHECKSUM_END));
            content.putInt(CHECKSUM_START, (int) checksum.getValue());
        }
        Disk disk = new SimulatedDisk(0);
        disk.createDirectories(LOG);
        for (LogFile each : intact)
            new AtomicFile(disk, LOG.resolve(each.name))
                    .write(each.name.equals(name) ? content : each.content.duplicate());
        return disk;
    }

    private static ByteBuffer transactions() {
        StoredProducer producer = new StoredProducer(7, (short) 1, StoredProducer.NO_EPOCH, 5,
                StoredProducer.NO_ID);
        StoredTransaction open = StoredTransaction.empty(producer, 60_000, 1)
                .with(List.of(new TopicPartition("orders", 0)), (short) 2, 2);
        TransactionLogFormat format = new TransactionLogFormat();
        return MemoryRecords.withRecords(Compression.NONE, 3,
                Stream.of(new TransactionRecord("shop", open),
                        TransactionRecord.copyOf(RecoveryPlanTest.markerCopy(7, 8)))
                        .map(each -> new SimpleRecord(0, format.key(each), format.value(each)))
                        .toArray(SimpleRecord[]::new))
                .buffer();
    }
}
