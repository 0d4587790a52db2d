package io.tidemark.replication.partition;

import io.tidemark.replication.flow.IncomingWrite;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceRequest;
import java.nio.ByteBuffer;

/** A client's batch of one record that passes its partition's back-pressure. */
final class TestWrite implements IncomingWrite {
    final ProduceResults results = new ProduceResults();
    String writer = "loader";
    long heldMs;
    long deadlineMs = Long.MAX_VALUE / 2;
    boolean isAbandoned;
    boolean isDropped;
    boolean hasProceeded;
    private final Partition partition;
    private final int acks;
    private final int bytes;

    TestWrite(Partition partition, int acks, int bytes) {
        this.partition = partition;
        this.acks = acks;
        this.bytes = bytes;
    }

    TestWrite admit(OneReplica it) {
        it.run(() -> {
            if (partition.admit(this))
                proceed();
        });
        return this;
    }

    @Override
    public int bytes() {
        return bytes;
    }

    @Override
    public boolean awaitsReplication() {
        return acks == ProduceRequest.ALL;
    }

    @Override
    public boolean isAbandoned() {
        return isAbandoned;
    }

    @Override
    public long heldMs() {
        return heldMs;
    }

    @Override
    public long deadlineMs() {
        return deadlineMs;
    }

    @Override
    public Object connection() {
        return writer;
    }

    @Override
    public String writer() {
        return writer;
    }

    @Override
    public void proceed() {
        hasProceeded = true;
        ByteBuffer batch = Batches.of(0, new byte[bytes]);
        partition.append(new ProduceRequest(batch, AppendOrigin.CLIENT, acks, 30_000,
                ProduceRequest.ANY_EPOCH, results));
    }

    @Override
    public void drop() {
        isDropped = true;
    }
}
