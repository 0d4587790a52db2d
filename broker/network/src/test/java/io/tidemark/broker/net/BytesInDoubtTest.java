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

    @ParameterizedTest
    @CsvSource({"75000, 13", "2000000, 1"})
    void connectionTakesRequestsUpToTheLimitAndOneOfAnySize(int requestBytes, int expectedRequests) {
        assertThat(fill(requestBytes)).isEqualTo(expectedRequests);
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
    void waitAtTheLimitIsReported() {
        assertThat(heldMs(BytesInDoubt.MAX_BYTES, 0)).isEqualTo(1);
        assertThat(heldMs(BytesInDoubt.MAX_BYTES, 300)).isEqualTo(300);
        assertThat(heldMs(1, 300)).isZero();
    }
}
