package io.tidemark.controller.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.junit.jupiter.api.Test;

class LeaseTermsTest {
    private static final int TAG = 10_003;
    private static final LeaseTerms TERMS = new LeaseTerms(700, 1_500, 7_000, 1L << 40);

    private final BrokerHeartbeatResponseData response = new BrokerHeartbeatResponseData();

    @Test
    void termsArriveBesideTheRequestForProbes() {
        StallFields.acknowledge(response, true);
        TERMS.addTo(response);
        assertThat(received()).isEqualTo(TERMS);
    }

    @Test
    void fieldHasTheLayoutThatThePreviousReleaseReads() {
        TERMS.addTo(response);
        RawTaggedField field = response.unknownTaggedFields().getFirst();
        assertThat(field.tag()).isEqualTo(TAG);
        assertThat(field.data()).isEqualTo(
                ByteBuffer.allocate(20).putInt(700).putInt(1_500).putInt(7_000).putLong(1L << 40).array());
    }

    @Test
    void missingOrShortFieldGivesNoTerms() {
        assertThat(received()).isEqualTo(LeaseTerms.NONE);
        addField(ByteBuffer.allocate(19));
        assertThat(received()).isEqualTo(LeaseTerms.NONE);
    }

    @Test
    void negativeDoubtGivesNoLease() {
        addField(ByteBuffer.allocate(20).putInt(-1).putInt(1_500).putInt(0).putLong(5));
        assertThat(received().covers(0)).isFalse();
    }

    @Test
    void furtherValuesAreIgnored() {
        addField(
                ByteBuffer.allocate(28).putInt(700).putInt(1_500).putInt(7_000).putLong(1L << 40).putLong(6));
        assertThat(received()).isEqualTo(TERMS);
    }

    private void addField(ByteBuffer bytes) {
        byte[] data = new byte[bytes.capacity()];
        bytes.get(0, data);
        response.unknownTaggedFields().add(new RawTaggedField(TAG, data));
    }

    private LeaseTerms received() {
        return LeaseTerms.read(new BrokerHeartbeatResponseData(
                MessageUtil.toByteBufferAccessor(response, (short) 1), (short) 1));
    }
}
