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
    void fieldOfAnOlderControllerGivesOnlyItsDoubt() {
        addField(ByteBuffer.allocate(Integer.BYTES).putInt(700));
        assertThat(received()).isEqualTo(new LeaseTerms(700, LeaseTerms.UNKNOWN, 0, 0));
    }

    @Test
    void fieldBeginsWithTheDoubtForOlderBrokers() {
        TERMS.addTo(response);
        RawTaggedField field = response.unknownTaggedFields().getFirst();
        assertThat(field.tag()).isEqualTo(TAG);
        assertThat(ByteBuffer.wrap(field.data()).getInt()).isEqualTo(700);
    }

    @Test
    void missingOrShortFieldGivesNoTerms() {
        assertThat(received()).isEqualTo(LeaseTerms.NONE);
        addField(ByteBuffer.allocate(3));
        assertThat(received()).isEqualTo(LeaseTerms.NONE);
    }

    @Test
    void negativeTimesAndFurtherValuesAreIgnored() {
        addField(ByteBuffer.allocate(28).putInt(-1).putInt(-1).putInt(-1).putLong(5).putLong(6));
        assertThat(received()).isEqualTo(new LeaseTerms(0, LeaseTerms.UNKNOWN, 0, 5));
    }

    private void addField(ByteBuffer bytes) {
        response.unknownTaggedFields().add(new RawTaggedField(TAG, bytes.array()));
    }

    private LeaseTerms received() {
        return LeaseTerms.read(new BrokerHeartbeatResponseData(
                MessageUtil.toByteBufferAccessor(response, (short) 1), (short) 1));
    }
}
