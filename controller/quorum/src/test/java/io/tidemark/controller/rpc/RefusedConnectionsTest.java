package io.tidemark.controller.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.controller.rpc.RpcCounters.Refusal;
import io.tidemark.sim.LoggedLines;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RefusedConnectionsTest {
    private static final InetSocketAddress SOMEBODY = InetSocketAddress.createUnresolved("somebody", 7);

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(RefusedConnections.class);

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final RpcCounters counters = new RpcCounters();
    private final RefusedConnections refused = new RefusedConnections(channel.eventLoop(), counters);

    @BeforeEach
    void freezeTime() {
        channel.freezeTime();
    }

    @AfterEach
    void stop() {
        channel.finishAndReleaseAll();
    }

    private void passMs(int ms) {
        channel.advanceTimeBy(ms, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
    }

    @Test
    void theFirstHasALineAtOnceAndTheRestOneInAnInterval() {
        for (int i = 0; i < 1_000; i++)
            refused.add(i % 2 == 0 ? Refusal.MALFORMED : Refusal.UNEXPECTED, SOMEBODY, "reason " + i);
        assertThat(lines.messages()).singleElement().asString().contains("1 MALFORMED", SOMEBODY.toString(),
                "reason 0");
        passMs(RefusedConnections.EVERY_MS);
        assertThat(lines.messages()).hasSize(2);
        assertThat(lines.messages().getLast()).contains("499 MALFORMED", "500 UNEXPECTED", "reason 999");
        passMs(RefusedConnections.EVERY_MS);
        assertThat(lines.messages()).hasSize(2);
        refused.add(Refusal.SILENT, SOMEBODY, "once more");
        assertThat(lines.messages()).hasSize(3);
        assertThat(counters.count(Refusal.MALFORMED)).isEqualTo(500);
    }

    @Test
    void aQuotedReasonIsTruncatedAndStaysOnItsLine() {
        refused.add(Refusal.REFUSED, SOMEBODY, "a\n2026-11-20 ERROR \u001b[31m" + "x".repeat(10_000));
        assertThat(lines.messages()).singleElement().asString().hasSizeLessThan(400).contains("a?2026")
                .doesNotContain("\n", "\u001b");
    }
}
