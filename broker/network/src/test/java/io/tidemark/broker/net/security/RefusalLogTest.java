package io.tidemark.broker.net.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedScheduler;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusalLogTest {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final List<String> lines = new ArrayList<>();
    private final RefusalLog log = new RefusalLog(scheduler.shard("a"), scheduler.clock(), lines::add);

    private static InetAddress address(int last) throws Exception {
        return InetAddress.getByAddress(new byte[] {10, 0, (byte) (last >> 8), (byte) last});
    }

    private void refuse(int times, String cause, int address) throws Exception {
        for (int i = 0; i < times; i++)
            log.add(cause, address(address), cause + " " + i);
    }

    @Test
    void theFirstOfEachCauseAndAddressIsLoggedAtOnceAndTheOthersAreCounted() throws Exception {
        refuse(1_000, "expired", 1);
        refuse(2, "expired", 2);
        refuse(1, "foreign", 1);
        assertThat(lines).containsExactly("Refused a connection from 10.0.0.1: expired 0",
                "Refused a connection from 10.0.0.2: expired 0",
                "Refused a connection from 10.0.0.1: foreign 0");
        lines.clear();
        scheduler.runForMs(RefusalLog.EVERY_MS + 1, 100);
        assertThat(lines).containsExactlyInAnyOrder(
                "Refused 999 more connections from 10.0.0.1 in 60 s, the last one: expired 999",
                "Refused a connection from 10.0.0.2: expired 1");
        lines.clear();
        scheduler.runForMs(RefusalLog.EVERY_MS + 1, 100);
        refuse(1, "expired", 1);
        assertThat(lines).containsExactly("Refused a connection from 10.0.0.1: expired 0");
    }

    @Test
    void manyAddressesDoNotFillTheLog() throws Exception {
        for (int address = 0; address < 10_000; address++)
            refuse(1, "expired", address);
        assertThat(lines).hasSize(RefusalLog.MAX_APART);
        scheduler.runForMs(RefusalLog.EVERY_MS + 1, 100);
        assertThat(lines).last().asString().contains("Refused 9900 connections from other addresses");
    }

    @Test
    void anInputCannotForgeALine() throws Exception {
        log.add("cause", address(1), "user \u001b[2J\r\n2026-12-22 WARN forged" + "x".repeat(10_000));
        assertThat(lines).singleElement().asString().doesNotContain("\n", "\r", "\u001b")
                .hasSizeLessThan(500);
    }
}
