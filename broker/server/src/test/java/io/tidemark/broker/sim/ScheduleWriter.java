package io.tidemark.broker.sim;

import io.tidemark.common.wire.ScheduleHeaders;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A client that schedules, replaces and cancels the keys of one partition, mostly just around the times at which they are
 * due. It does so in transactions, some of which it aborts, or without.
 */
final class ScheduleWriter {
    private static final int KEYS = 12;
    private static final int MAX_PAUSE_MS = 80;
    private static final int MAX_DELAY_MS = 600;
    private static final long FAR_MS = 86_400_000;
    private static final int TRANSACTION_TIMEOUT_MS = 1_500;

    private final ClusterWorld world;
    private final ScheduledRecords workload;
    private final SimulatedPartition partition;
    private final @Nullable String transactionalId;
    private final SimulatedShard shard;
    private final SeededRandomness random;
    private final ClientCalls calls;
    private final List<byte[]> keys;

    ScheduleWriter(ClusterWorld world, ScheduledRecords workload, SimulatedPartition partition,
            boolean isTransactional) {
        this.world = world;
        this.workload = workload;
        this.partition = partition;
        String name = "writer of " + partition + (isTransactional ? " in transactions" : "");
        transactionalId = isTransactional ? name : null;
        shard = world.scheduler.shard(name);
        random = world.random.fork(name);
        calls = new ClientCalls(world, workload::serverOf, shard, random, false);
        keys = IntStream.range(0, 1_000).mapToObj(each -> Utils.utf8("key-" + each))
                .filter(each -> Utils.toPositive(Utils.murmur2(each)) % world.seed.partitions() == partition
                        .id().partition())
                .limit(KEYS).toList();
        next();
    }

    void stop() {
        calls.end();
    }

    private void next() {
        shard.schedule(random.nextInt(transactionalId == null ? MAX_PAUSE_MS : 4 * MAX_PAUSE_MS), () -> {
            if (transactionalId == null)
                write(records -> MemoryRecords.withRecords(
                        random.oneIn(2) ? Compression.NONE : Compression.gzip().build(),
                        records), offsets -> {
                            workload.history(partition).acknowledged(offsets,
                                    world.scheduler.clock().wallMs());
                            next();
                        });
            else
                beginTransaction(transactionalId);
        });
    }

    private void beginTransaction(String id) {
        calls.<InitProducerIdResponseData>send(workload.coordinatorOf(id), 5,
                () -> new InitProducerIdRequestData().setTransactionalId(id)
                        .setTransactionTimeoutMs(TRANSACTION_TIMEOUT_MS),
                response -> response.errorCode() != Errors.NONE.code(), producer -> {
                    workload.addClient(producer.producerId());
                    write(records -> MemoryRecords.withTransactionalRecords(Compression.NONE,
                            producer.producerId(),
                            producer.producerEpoch(), 0, records),
                            offsets -> shard.schedule(random.nextInt(MAX_DELAY_MS),
                                    () -> end(id, producer, offsets)));
                });
    }

    private void end(String id, InitProducerIdResponseData producer, List<Long> offsets) {
        boolean commits = !random.oneIn(3);
        calls.<EndTxnResponseData>send(workload.coordinatorOf(id), 5,
                () -> new EndTxnRequestData().setTransactionalId(id).setProducerId(producer.producerId())
                        .setProducerEpoch(producer.producerEpoch()).setCommitted(commits),
                response -> isRetriable(response.errorCode()), response -> {
                    if (commits && response.errorCode() == Errors.NONE.code())
                        workload.history(partition).acknowledged(offsets, world.scheduler.clock().wallMs());
                    next();
                });
    }

    /** A retry without a transaction may store the records again. Each copy is then a schedule of its own. */
    private void write(Function<SimpleRecord[], MemoryRecords> batch, Consumer<List<Long>> whenStored) {
        SimpleRecord[] records = Stream.generate(this::record).limit(1 + random.nextInt(4))
                .toArray(SimpleRecord[]::new);
        calls.<ProduceResponseData>send(partition, 13, () -> {
            ProduceRequestData request = new ProduceRequestData().setTransactionalId(transactionalId)
                    .setAcks((short) (random.oneIn(4) ? 1 : -1)).setTimeoutMs(500);
            request.topicData()
                    .add(new TopicProduceData().setTopicId(partition.id().topicId()).setPartitionData(
                            List.of(new PartitionProduceData().setIndex(partition.id().partition())
                                    .setRecords(batch.apply(records)))));
            return request;
        }, response -> isRetriable(resultOf(response).errorCode()), response -> {
            long first = resultOf(response).baseOffset();
            if (resultOf(response).errorCode() == Errors.NONE.code() && first >= 0)
                whenStored.accept(LongStream.range(first, first + records.length).boxed().toList());
            else
                next();
        });
    }

    private static PartitionProduceResponse resultOf(ProduceResponseData response) {
        return response.responses().iterator().next().partitionResponses().getFirst();
    }

    private static boolean isRetriable(short code) {
        return Errors.forCode(code).exception() instanceof RetriableException;
    }

    private SimpleRecord record() {
        long nowMs = world.scheduler.clock().wallMs();
        byte[] key = keys.get(random.nextInt(keys.size()));
        if (random.oneIn(4))
            return new SimpleRecord(nowMs, key, null);
        long delayMs = random.oneIn(10) ? FAR_MS : random.oneIn(4) ? 0 : random.nextInt(MAX_DELAY_MS);
        Header time = random.oneIn(2) ? header(ScheduleHeaders.DELAY_MS, Long.toString(delayMs))
                : header(ScheduleHeaders.EPOCH, BigDecimal.valueOf(nowMs + delayMs, 3).toPlainString());
        return new SimpleRecord(nowMs, key,
                ByteBuffer.allocate(12).putInt(world.nextValue()).putLong(nowMs + delayMs).array(),
                new Header[] {time, header(ScheduleHeaders.TARGET_TOPIC,
                        random.oneIn(3) ? ScheduledRecords.PICKY_TARGET : ScheduledRecords.TARGET)});
    }

    private static Header header(String name, String value) {
        return new RecordHeader(name, Utils.utf8(value));
    }
}
