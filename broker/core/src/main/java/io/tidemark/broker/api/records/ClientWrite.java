package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.replication.flow.IncomingWrite;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.ProduceRequest;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;

/**
 * A batch of a Produce request on its way through its partition's back-pressure.
 *
 * @param next verifies and appends the batch
 */
record ClientWrite(Partition partition, PartitionAppend append, ApiRequest<ProduceRequestData> request,
        Runnable next) implements IncomingWrite {
    /** Returns whether a request's client has disconnected, although it expects a response. */
    static boolean isAbandoned(ApiRequest<ProduceRequestData> request) {
        return request.body().acks() != 0 && request.connection().isDisconnected();
    }

    @Override
    public boolean isAbandoned() {
        return isAbandoned(request);
    }

    @Override
    public int bytes() {
        return append.openBatch().remaining();
    }

    @Override
    public boolean awaitsReplication() {
        return append.acks() == ProduceRequest.ALL;
    }

    @Override
    public long heldMs() {
        return append.heldMs();
    }

    @Override
    public long deadlineMs() {
        return append.appendDeadlineMs();
    }

    @Override
    public Object connection() {
        return request.connection();
    }

    @Override
    public String writer() {
        return request.connection().activity().label();
    }

    @Override
    public void proceed() {
        next.run();
    }

    @Override
    public void drop() {
        partition.recordRefused(append.openBatch());
        append.refuse(Errors.REQUEST_TIMED_OUT,
                "The batch was not appended, since the disk or the followers had no room in time.");
    }
}
