package io.tidemark.broker.net.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metrics.MetricPage;
import io.tidemark.sim.SimulatedClock;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class UsageByUserTest {
    private record Client(KafkaPrincipal principal, boolean isBroker) implements ConnectionUsage.Sender {}

    private final SimulatedClock clock = new SimulatedClock();
    private final UsageByUser users = new UsageByUser(2, clock);

    private ConnectionUsage connect(String user) {
        return new ConnectionUsage(users, new Client(new KafkaPrincipal("User", user), false));
    }

    private List<String> scrape(String family) {
        MetricPage page = new MetricPage();
        users.addTo(page);
        String start = "tidemark_user_" + family + "_total{user=\"";
        return page.toString().lines().filter(each -> each.startsWith(start))
                .map(each -> each.substring(start.length()).replace("\"}", "")).toList();
    }

    private double throttledSeconds() {
        return Double.parseDouble(scrape("throttled_seconds").getLast().split(" ", -1)[1]);
    }

    @Test
    void usersBeyondTheBoundAreCountedTogether() {
        for (String user : List.of("x".repeat(UsageByUser.MAX_LABEL_CHARS), "ann", "other", "ann", "cy",
                "di"))
            connect(user).onProduced(10);

        assertThat(scrape("produced_bytes")).containsExactlyInAnyOrder("User:ann 20", "User:other 10",
                "other 30");
    }

    @Test
    void brokersAreNotCounted() {
        new ConnectionUsage(users, new Client(KafkaPrincipal.ANONYMOUS, true)).onConsumed(10);

        assertThat(scrape("consumed_bytes")).containsExactly("other 0");
    }

    @Test
    void anIdleUserKeepsItsSeriesUntilThereIsNoRoom() {
        ConnectionUsage ann = connect("ann");
        ann.onConsumed(1);
        scrape("consumed_bytes");
        clock.advanceMs(UsageByUser.IDLE_MS);
        scrape("consumed_bytes");
        connect("bob").onConsumed(2);
        assertThat(scrape("consumed_bytes")).contains("User:ann 1");

        connect("cy").onConsumed(3);
        ann.onConsumed(4);

        assertThat(scrape("consumed_bytes")).containsExactlyInAnyOrder("User:bob 2", "User:cy 3", "other 4");
    }

    @Test
    void delaysCountAsTheyPassAndOverlappingOnesOnce() {
        connect("ann").onDelayed(4_000, () -> false);
        clock.advanceMs(1_000);
        assertThat(throttledSeconds()).isEqualTo(1);

        connect("ann").onDelayed(1_000, () -> false);
        connect("ann").onDelayed(5_000, () -> false);
        clock.advanceMs(60_000);

        assertThat(throttledSeconds()).isEqualTo(6);
    }

    @Test
    void theRestOfALiftedDelayDoesNotCount() {
        AtomicBoolean isLifted = new AtomicBoolean();
        connect("ann").onDelayed(3_600_000, isLifted::get);
        clock.advanceMs(2_000);
        isLifted.set(true);
        assertThat(throttledSeconds()).isEqualTo(2);

        connect("ann").onDelayed(1_000, () -> false);
        clock.advanceMs(60_000);

        assertThat(throttledSeconds()).isEqualTo(3);
    }
}
