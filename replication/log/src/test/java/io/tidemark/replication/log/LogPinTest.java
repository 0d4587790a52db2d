package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.record.LogRead;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LogPinTest {
    private final AtomicBoolean isHeld = new AtomicBoolean(true);
    private final LogPin pin = new LogPin(0, isHeld::get);
    private final CompactedLog it;

    LogPinTest() throws LogDirectoryRefusedException {
        it = new CompactedLog();
        pin.attachTo(it.put("a=1").log);
        it.put("a=2").roll();
    }

    @Test
    void noCompactionBeginsUntilThePinIsReleased() throws IOException {
        assertThat(it.compact().records()).containsExactly("0:a=1", "1:a=2");
        assertThat(pin.protects(it.log)).isTrue();

        isHeld.set(false);
        assertThat(it.compact().records()).containsExactly("1:a=2");
        assertThat(pin.protects(it.log)).isFalse();
    }

    @Test
    void deletedRecordsStayReadableOnlyThroughThePin() {
        assertThat(it.log.advanceLogStartOffset(it.log.highWatermark()).isEmpty()).isTrue();

        assertThat(it.log.read(0, 1, 1_000, true)).isInstanceOf(LogRead.OutOfRange.class);
        assertThat(pin.read(it.log, 0, 1, 1_000)).isInstanceOfSatisfying(LogRead.Records.class,
                read -> read.region().release());

        isHeld.set(false);
        assertThat(it.log.applyRetention().isEmpty()).isFalse();
    }
}
