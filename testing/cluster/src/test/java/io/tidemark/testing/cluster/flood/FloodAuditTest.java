package io.tidemark.testing.cluster.flood;

import static io.tidemark.testing.cluster.flood.FloodLedger.ACKNOWLEDGED;
import static io.tidemark.testing.cluster.flood.FloodLedger.FAILED;
import static io.tidemark.testing.cluster.flood.FloodLedger.UNSENT;
import static io.tidemark.testing.cluster.flood.FloodLedger.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FloodAuditTest {
    private static final int BYTES = 100;
    private static final Flood FLOOD = flood(1);

    private final FloodAudit audit = new FloodAudit(FLOOD,
            new FloodLedger(ACKNOWLEDGED, ACKNOWLEDGED, WAITING, FAILED, UNSENT));

    @Test
    void aRecordWithoutAnAcknowledgementMayBeStoredOrNot() {
        read(FLOOD, 1, 0, 3);

        assertThat(audit.counts()).isEqualTo(new FloodCounts(4, 2, 3, 0, 0, 0));
        assertThat(audit.counts().isEachStoredOnce()).isFalse();
    }

    @Test
    void otherRecordsDoNotMakeUpForALostOne() {
        read(FLOOD, 0, 0, 0, 2);

        assertThat(audit.counts()).isEqualTo(new FloodCounts(4, 2, 4, 2, 1, 0));
    }

    @Test
    void aRecordOfAnEarlierFloodIsADuplicate() {
        read(FLOOD, 0);
        read(flood(0), 1);

        assertThat(audit.counts()).isEqualTo(new FloodCounts(4, 2, 2, 1, 1, 0));
    }

    @Test
    void recordsThatWereNeverSentAreForeign() {
        read(FLOOD, 4, 5, -1);
        read(flood(2), 0);
        audit.add(null, BYTES);
        audit.add(ByteBuffer.wrap(FLOOD.key(0)), BYTES - 1);

        assertThat(audit.counts()).isEqualTo(new FloodCounts(4, 2, 6, 0, 2, 6));
    }

    private void read(Flood flood, int... numbers) {
        for (int each : numbers)
            audit.add(ByteBuffer.wrap(flood.key(each)), BYTES);
    }

    private static Flood flood(int id) {
        return new Flood("topic", id, 1, BYTES, 5, Flood.UNLIMITED, Duration.ofSeconds(1));
    }
}
