package io.tidemark.common.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UsageMeterTest {
    private static final RateWindows WINDOWS = new RateWindows(11, 1_000);
    private static final int LIMIT = 1_000_000;
    private static final long MEASURED_MS = 30_000;

    /** An amount that was recorded. */
    private record Sent(long atMs, long amount) {}

    private final UsageMeter meter = new UsageMeter(WINDOWS, Long.MAX_VALUE, 0);

    @Test
    void aWriterThatKeepsToItsDelaysGetsItsLimit() {
        for (int amount : new int[] {10_000, 300_000, 1_000_000})
            assertRate(write(amount));
    }

    private static List<Sent> write(int amount) {
        UsageMeter meter = new UsageMeter(WINDOWS, Long.MAX_VALUE, 0);
        List<Sent> sent = new ArrayList<>();
        for (long nowMs = 0; nowMs < 4 * MEASURED_MS; nowMs += 1 + meter.charge(amount, LIMIT, nowMs))
            sent.add(new Sent(nowMs, amount));
        return sent;
    }

    @Test
    void aReaderThatKeepsToItsDelaysGetsItsLimit() {
        for (int amount : new int[] {10_000, 300_000, 1_000_000}) {
            assertRate(read(amount, false));
            assertRate(read(amount, true));
        }
    }

    private static List<Sent> read(int amount, boolean onCredit) {
        UsageMeter meter = new UsageMeter(WINDOWS, Long.MAX_VALUE, 0);
        List<Sent> sent = new ArrayList<>();
        long nowMs = 0;
        while (nowMs < 4 * MEASURED_MS) {
            UsageMeter.Admission admission = onCredit ? meter.admitOnCredit(amount, LIMIT, nowMs)
                    : meter.admit(amount, LIMIT, nowMs);
            if (admission.isAdmitted())
                sent.add(new Sent(nowMs, amount));
            nowMs += 1 + admission.delayMs();
        }
        return sent;
    }

    /** Checks the rate from the first amount on, and in any 30 seconds after the first windows. */
    private static void assertRate(List<Sent> sent) {
        assertEquals(LIMIT, rate(sent, 0), LIMIT / 10);
        for (long fromMs = 2 * WINDOWS.totalMs(); fromMs < 3 * MEASURED_MS; fromMs += 500)
            assertEquals(LIMIT, rate(sent, fromMs), LIMIT / 10);
    }

    private static double rate(List<Sent> sent, long fromMs) {
        return sent.stream().filter(each -> each.atMs() >= fromMs && each.atMs() < fromMs + MEASURED_MS)
                .mapToLong(Sent::amount).sum() * 1_000.0 / MEASURED_MS;
    }

    @Test
    void burstsWithinTheLimitAreNotDelayedAfterAnEarlierExcess() {
        assertTrue(meter.charge(12L * LIMIT, LIMIT, 0) > 0);
        for (long nowMs = 12_000; nowMs < 4 * MEASURED_MS; nowMs += 8_000)
            assertEquals(0, meter.charge(4L * LIMIT, LIMIT, nowMs));
    }

    /** Each fetch begins with the next partition. If every second one were refused, half of them would starve. */
    @Test
    void aReaderThatKeepsToItsDelaysIsRefusedOnlyOnce() {
        int refused = 0;
        long nowMs = 0;
        while (nowMs < 4 * MEASURED_MS) {
            UsageMeter.Admission admission = meter.admitOnCredit(LIMIT, LIMIT, nowMs);
            refused += admission.isAdmitted() ? 0 : 1;
            nowMs += 1 + admission.delayMs();
        }
        assertEquals(1, refused);
    }

    @Test
    void readersWithDifferentRoundTripsShareALimitEvenly() {
        for (int each : share(4))
            assertEquals(100, each, 15);
        for (int each : share(12))
            assertEquals(33, each, 17);
    }

    /** Returns how many of about 400 amounts each reader gets. */
    private static int[] share(int readers) {
        UsageMeter meter = new UsageMeter(WINDOWS, Long.MAX_VALUE, 0);
        long[] dueMs = new long[readers];
        int[] admitted = new int[dueMs.length];
        for (long nowMs = 0; nowMs < 400_000; nowMs++) {
            for (int reader = 0; reader < dueMs.length; reader++) {
                if (dueMs[reader] > nowMs)
                    continue;
                UsageMeter.Admission admission = meter.admitOnCredit(LIMIT, LIMIT, nowMs);
                admitted[reader] += admission.isAdmitted() ? 1 : 0;
                dueMs[reader] = nowMs + admission.delayMs() + 1 + reader;
            }
        }
        return admitted;
    }

    @Test
    void aReaderThatEvadesItsDelaysGetsNoMoreAndCausesNoLongDelay() {
        int admitted = 0;
        for (long nowMs = 0; nowMs < 400_000; nowMs += 10) {
            UsageMeter.Admission admission = meter.admitOnCredit(LIMIT, LIMIT, nowMs);
            admitted += admission.isAdmitted() ? 1 : 0;
            assertTrue(admission.delayMs() <= 5_000);
        }
        assertEquals(400, admitted, 20);
    }

    @Test
    void anAmountThatIsNotAdmittedDoesNotCount() {
        assertEquals(new UsageMeter.Admission(true, 0), meter.admit(900, 100, 0));
        assertEquals(new UsageMeter.Admission(false, 1_000), meter.admit(200, 100, 0));
        assertTrue(meter.admit(100, 100, 0).isAdmitted());
    }

    @Test
    void anAmountAboveAllWindowsIsAdmittedWhenItIsTheFirst() {
        assertEquals(new UsageMeter.Admission(true, 10_000), meter.admit(2_000, 100, 0));
        assertFalse(meter.admit(2_000, 100, 9_999).isAdmitted());
        assertTrue(meter.admit(2_000, 100, 21_000).isAdmitted());
    }

    @Test
    void noDelayIsLongerThanTheLongest() {
        UsageMeter bounded = new UsageMeter(WINDOWS, 500, 0);
        assertEquals(500, bounded.charge(10_000, 100, 0));
    }
}
