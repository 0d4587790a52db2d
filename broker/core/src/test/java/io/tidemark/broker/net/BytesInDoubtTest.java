package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BytesInDoubtTest {
    private static final long MS_NANOS = 1_000_000;

    private final BytesInDoubt limit = new BytesInDoubt();

    /** Returns how many requests of a size the connection takes without a response. */
    private int fill(int requestBytes) {
        int requests = 0;
        limit.announce(requestBytes, 0, 0);
        while (!limit.isFull((long) requests * requestBytes))
            requests++;
        return requests;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"a full link takes one request, 75000, 0, 1200, 1",
        "a fast link takes the most bytes, 75000, 1, 100000, 13",
        "so does a long one, 75000, 50, 100000, 13",
        "and a very long one, 75000, 500, 100000, 13",
        "small requests keep the least bytes, 2000, 0, 100, 32",
        "a large request is alone, 2000000, 1, 100000, 1"})
    void limitSettlesAtWhatTheLinkNeeds(String name, int requestBytes, int roundTripMs, int bytesPerMs,
            int expectedRequests) {
        for (int round = 0; round < 100; round++) {
            long bytes = (long) fill(requestBytes) * requestBytes;
            limit.add(bytes, roundTripMs * MS_NANOS + bytes * MS_NANOS / bytesPerMs, roundTripMs);
        }
        assertThat(fill(requestBytes)).as(name).isEqualTo(expectedRequests);
    }

    @Test
    void connectionIsReadUntilTheNextLengthIsKnown() {
        limit.announce(BytesInDoubt.MAX_BYTES, 0, 0);
        limit.received(0);
        assertThat(limit.isFull(BytesInDoubt.MAX_BYTES)).isFalse();
    }

    private long heldMs(long unansweredBytes, long waitedMs) {
        limit.announce(1, unansweredBytes, 0);
        limit.announce(1, unansweredBytes, waitedMs * MS_NANOS);
        limit.received(waitedMs * MS_NANOS);
        return limit.heldMs();
    }

    @Test
    void waitIsReportedIfItIsLongOrAtTheLargestLimit() {
        assertThat(heldMs(BytesInDoubt.MAX_BYTES, 0)).isEqualTo(1);
        assertThat(heldMs(BytesInDoubt.MIN_BYTES, BytesInDoubt.MIN_REPORTED_MS - 1)).isZero();
        assertThat(heldMs(BytesInDoubt.MIN_BYTES, 300)).isEqualTo(300);
        assertThat(heldMs(1, 300)).isZero();
    }
}
