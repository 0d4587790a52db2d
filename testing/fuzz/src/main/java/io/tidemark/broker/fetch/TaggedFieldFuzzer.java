package io.tidemark.broker.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.controller.call.StallFields;
import io.tidemark.controller.call.StallReport;
import io.tidemark.replication.fetch.ShardFetchSession;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** Our tagged fields of fetches and heartbeats: any content is read within its bounds, and a consumer's is ignored. */
public final class TaggedFieldFuzzer implements FuzzTarget {
    private static final int FIRST_TAG = 9_999;

    @Override
    public List<byte[]> validInputs() {
        FetchRequestData fetch = new FetchRequestData();
        PipelineFields.setInFlight(fetch, 2);
        FetchResponseData.PartitionData partition = new FetchResponseData.PartitionData();
        ShardHints.set(partition, 1);
        StallReport.Builder report = StallReport.newBuilder().setStuckMs(1).setProbeAgeMs(2);
        report.addTopicsBuilder().setName("orders").addPartitions(3);
        BrokerHeartbeatRequestData heartbeat = new BrokerHeartbeatRequestData();
        StallFields.add(heartbeat, report.build());
        BrokerHeartbeatResponseData lease = new BrokerHeartbeatResponseData();
        new LeaseTerms(1, 1_500, 7_000, 4).addTo(lease);
        return Stream.of(fetch, partition, heartbeat, lease)
                .map(each -> each.unknownTaggedFields().getFirst())
                .map(field -> FuzzInput.of(field.tag() - FIRST_TAG, field.data())).toList();
    }

    @Override
    public boolean accepts(byte[] input) {
        FuzzInput in = new FuzzInput(input);
        RawTaggedField field = new RawTaggedField(FIRST_TAG + in.index(256), in.rest());
        return isPipelining(field) || isStallReport(field) || isLease(field)
                || ShardHints.of(with(field, new FetchResponseData.PartitionData())) != ShardHints.NONE;
    }

    private static boolean isPipelining(RawTaggedField field) {
        FetchResponseData response = with(field, new FetchResponseData());
        int offsets = field.size() / Long.BYTES;
        for (int i = 0; i < offsets; i++)
            assertThat(PipelineFields.offset(response, i))
                    .isIn(-1L, ByteBuffer.wrap(field.data()).getLong(i * Long.BYTES));
        assertThat(PipelineFields.offset(response, offsets)).isEqualTo(-1);
        FetchRequestData fetch = with(field, new FetchRequestData());
        assertThat(PipelineFields.inFlight(fetch)).isZero();
        fetch.replicaState().setReplicaId(1);
        assertThat(PipelineFields.inFlight(fetch)).isBetween(0, ShardFetchSession.MAX_IN_FLIGHT);
        return !PipelineFields.answer(fetch, new FetchResponseData(), List.of()).unknownTaggedFields()
                .isEmpty();
    }

    private static boolean isStallReport(RawTaggedField field) {
        if (StallFields.wantsProbe(with(field, new BrokerHeartbeatResponseData())))
            assertThat(field.size()).isPositive();
        StallReport report = StallFields.read(with(field, new BrokerHeartbeatRequestData()));
        if (report.equals(StallReport.getDefaultInstance()))
            return false;
        BrokerHeartbeatRequestData again = new BrokerHeartbeatRequestData();
        StallFields.add(again, report);
        assertThat(StallFields.read(again)).isEqualTo(report);
        return true;
    }

    private static boolean isLease(RawTaggedField field) {
        LeaseTerms terms = LeaseTerms.read(with(field, new BrokerHeartbeatResponseData()));
        assertThat(List.of(terms.doubtMs(), terms.sessionMs(), terms.failoverDelayMs()))
                .allMatch(ms -> ms >= 0);
        return !terms.equals(LeaseTerms.NONE);
    }

    private static <T extends Message> T with(RawTaggedField field, T message) {
        message.unknownTaggedFields().add(field);
        return message;
    }
}
