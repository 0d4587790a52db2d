package io.tidemark.broker.sim.mirror;

import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * A producer of one partition, which retries each batch until it is acknowledged. Producer 0 is idempotent; the others
 * write transactions, and their markers too.
 */
final class SiteWriter {
    private static final int MAX_PAUSE_MS = 200;
    private static final int TIMEOUT_MS = 300;
    private static final int KEYS = 30;

    private final MirrorWorld world;
    private final MirrorSite site;
    private final int partition;
    private final long producerId;
    private final SeededRandomness random;

    /** Whether it began at a copy, whose promotion it waits for. */
    private final boolean isAtCopy;
    private final int firstLeaderEpoch;
    private final int coordinatorEpoch;

    private MemoryRecords pending = MemoryRecords.EMPTY;
    private short epoch;
    private int sequence;
    private int attempt;
    private boolean isInTransaction;
    private boolean isFinishing;
    private boolean isStopped;

    SiteWriter(MirrorWorld world, MirrorSite site, int partition, long producerId) {
        this.world = world;
        this.site = site;
        this.partition = partition;
        this.producerId = producerId;
        random = world.random;
        isAtCopy = site.isReadOnly();
        firstLeaderEpoch = site.metadata(partition).leaderEpoch();
        epoch = (short) random.nextInt(2);
        coordinatorEpoch = random.nextInt(2);
        pause();
    }

    void stop() {
        isStopped = true;
    }

    void finish() {
        isFinishing = true;
    }

    boolean isStopped() {
        return isStopped;
    }

    private void pause() {
        attempt++;
        world.clients.schedule(random.nextInt(MAX_PAUSE_MS), () -> {
            isStopped |= isFinishing && !isInTransaction;
            isInTransaction = producerId > 0 && !(isInTransaction && (isFinishing || random.oneIn(2)));
            pending = producerId > 0 && !isInTransaction ? marker() : records();
            send();
        });
    }

    private MemoryRecords marker() {
        return MemoryRecords.withEndTransactionMarker(world.scheduler.clock().wallMs(), producerId, epoch,
                new EndTransactionMarker(random.oneIn(3) ? ControlRecordType.ABORT : ControlRecordType.COMMIT,
                        coordinatorEpoch));
    }

    private MemoryRecords records() {
        SimpleRecord[] records = Stream.generate(() -> new SimpleRecord(world.scheduler.clock().wallMs(),
                bytes(random.nextInt(1 + random.nextInt(KEYS))),
                random.oneIn(6) ? null : bytes(world.nextValue())))
                .limit(1 + random.nextInt(3)).toArray(SimpleRecord[]::new);
        int first = sequence;
        sequence += records.length;
        return isInTransaction
                ? MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, epoch, first, records)
                : MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, epoch, first, records);
    }

    private static byte[] bytes(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private void send() {
        if (isStopped)
            return;
        int sent = ++attempt;
        int broker = random.oneIn(15) ? random.nextInt(MirrorSeed.BROKERS)
                : site.metadata(partition).leader();
        site.ifLeading(broker, partition, here -> {
            if (sent == attempt && !isStopped && MirrorSite.leaderEpoch(here) >= firstLeaderEpoch)
                append(here, sent);
        });
        world.clients.schedule(TIMEOUT_MS, () -> {
            if (sent == attempt)
                send();
        });
    }

    private void append(Partition leader, int sent) {
        ByteBuffer bytes = ByteBuffer.allocateDirect(pending.sizeInBytes()).put(pending.buffer()).flip();
        LoggedBatch batch = LoggedBatch.parse(bytes.duplicate()).getFirst();
        long base = leader.log().nextOffset();
        int previousEpoch = leader.log().epochAt(base - 1);
        leader.append(new ProduceRequest(bytes,
                batch.marker().isPresent() ? AppendOrigin.MARKER : AppendOrigin.CLIENT,
                ProduceRequest.ALL, TIMEOUT_MS, ProduceRequest.ANY_EPOCH, result -> {
                    if (sent == attempt && !isStopped)
                        answered(leader, batch, result);
                }));
        if (leader.log().nextOffset() == base)
            return;
        if (site.isReadOnly())
            throw new AssertionError(leader + " has accepted a write before its promotion");
        if (isAtCopy || !world.isRecreated())
            world.ledger(partition).appended(batch, previousEpoch);
    }

    /** A deposed leader may lack earlier batches, so its refusal means nothing. */
    private void answered(Partition leader, LoggedBatch batch, ProduceResult result) {
        if (result.error() == Errors.NONE)
            acknowledged(batch, result.baseOffset());
        else if (result.equals(ProduceResult.READ_ONLY))
            world.count(Situation.REFUSED_WRITE);
        else if (!(result.error().exception() instanceof RetriableException)
                && MirrorSite.leaderEpoch(leader) == site.metadata(partition).leaderEpoch())
            refused(result);
    }

    private void acknowledged(LoggedBatch batch, long baseOffset) {
        if (baseOffset < 0)
            throw new AssertionError("cluster " + site.name + " has acknowledged a batch without writing it");
        for (LoggedBatch.Entry each : batch.entries()) {
            if (isAtCopy && each.value() != null)
                site.cluster.partitions.get(partition).history()
                        .acknowledged(baseOffset + each.offset() - batch.base(), each.value());
        }
        pause();
    }

    /** After an unclean election or a deletion the leader may lack earlier batches; a new epoch begins then. */
    private void refused(ProduceResult result) {
        if (isAtCopy || !(world.seed.isUnclean() || world.seed.hasDeletions()))
            throw new AssertionError(
                    "cluster " + site.name + " has refused producer " + producerId + ": " + result);
        epoch++;
        sequence = 0;
        pause();
    }
}
