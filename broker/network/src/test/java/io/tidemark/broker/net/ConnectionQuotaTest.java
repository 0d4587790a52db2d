package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.net.admission.AddressQuotas;
import io.tidemark.broker.net.admission.ConnectionLimits;
import io.tidemark.broker.net.admission.ConnectionLimits.Limit;
import io.tidemark.broker.net.admission.ConnectionQuota;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.quota.RateWindows;
import io.tidemark.common.system.OsDisk;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectionQuotaTest {
    private static final int ANY = Integer.MAX_VALUE;

    private final MemoryBudget memory = new MemoryBudget(1_000L * ConnectionQuota.CONNECTION_BYTES);

    @TempDir
    private Path directory;

    private final SimulatedClock clock = new SimulatedClock();
    private final AddressQuotas addresses = new AddressQuotas(new RateWindows(11, 1_000), clock);

    private static InetAddress address(int last) throws Exception {
        return InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) last});
    }

    private ConnectionLimits limits(String file, Map<String, String> atRunTime) throws Exception {
        Path path = Files.writeString(directory.resolve("server.properties"), file);
        NodeConfig node = new ConfigLoader(OsDisk.INSTANCE, directory).load(path).config();
        return ConnectionLimits.of(new DynamicBrokerConfig(node, atRunTime, Map.of()), node.listeners());
    }

    private static int opened(ConnectionQuota quota, String listener, InetAddress from, int tries) {
        int opened = 0;
        for (int i = 0; i < tries; i++)
            opened += quota.tryOpen(listener, from) ? 1 : 0;
        return opened;
    }

    @Test
    void dynamicLimitAppliesToNewConnections() throws Exception {
        ConnectionQuota quota = new ConnectionQuota(limits("max.connections=2", Map.of()), addresses, memory,
                clock);
        assertThat(opened(quota, "PLAINTEXT", address(1), 5)).isEqualTo(2);
        quota.limit(limits("max.connections=2", Map.of("max.connections", "4")));
        assertThat(opened(quota, "PLAINTEXT", address(1), 5)).isEqualTo(2);
        quota.limit(limits("max.connections=2", Map.of("max.connections", "1")));
        assertThat(quota.open()).as("those that are there stay").isEqualTo(4);
        for (int i = 0; i < 3; i++)
            quota.closed("PLAINTEXT", address(1));
        assertThat(opened(quota, "PLAINTEXT", address(1), 5)).isZero();
        quota.closed("PLAINTEXT", address(1));
        assertThat(opened(quota, "PLAINTEXT", address(1), 5)).isEqualTo(1);
    }

    @Test
    void limitOfOneAddressOverridesTheDefault() throws Exception {
        ConnectionQuota quota = new ConnectionQuota(limits("max.connections.per.ip=2",
                Map.of("max.connections.per.ip.overrides", "10.0.0.1:3, 10.0.0.2:0")), addresses, memory,
                clock);
        assertThat(opened(quota, "PLAINTEXT", address(1), 5)).isEqualTo(3);
        assertThat(opened(quota, "PLAINTEXT", address(2), 5)).isZero();
        assertThat(opened(quota, "PLAINTEXT", address(3), 5)).isEqualTo(2);
        assertThat(quota.open()).isEqualTo(5);
    }

    @Test
    void totalLimitDoesNotApplyToBrokers() throws Exception {
        String file = """
                listeners=INTERNAL://:1,EXTERNAL://:2,CONTROLLER://:3
                listener.security.protocol.map=INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
                inter.broker.listener.name=INTERNAL
                """;
        ConnectionQuota quota = new ConnectionQuota(limits(file, Map.of("max.connections", "3",
                "listener.name.external.max.connections", "2", "listener.name.INTERNAL.max.connections",
                "6")),
                addresses, memory, clock);
        assertThat(opened(quota, "EXTERNAL", address(1), 5)).isEqualTo(2);
        assertThat(opened(quota, "INTERNAL", address(2), 9)).isEqualTo(6);
    }

    @Test
    void aFullMemoryBudgetRefusesClientsButNotBrokers() throws Exception {
        ConnectionQuota quota = new ConnectionQuota(
                new ConnectionLimits(new Limit(ANY, ANY), Map.of(), "INTERNAL", ANY, Map.of()), addresses,
                memory, clock);
        assertThat(opened(quota, "EXTERNAL", address(1), 1_005)).isEqualTo(1_000);
        assertThat(opened(quota, "INTERNAL", address(2), 5)).isEqualTo(5);
        assertThat(memory.refusals()).isEqualTo(5);

        for (int i = 0; i < 1_000; i++)
            quota.closed("EXTERNAL", address(1));
        assertThat(memory.usedBytes()).isEqualTo(5L * ConnectionQuota.CONNECTION_BYTES);
    }

    @Test
    void connectionsAboveTheRateAreDelayed() {
        ConnectionQuota quota = new ConnectionQuota(
                new ConnectionLimits(new Limit(ANY, 10), Map.of(), "", ANY, Map.of()), addresses, memory,
                clock);
        for (int i = 0; i < 10; i++)
            assertThat(quota.pauseNanos("A")).as("as many as may come in a second").isZero();
        assertThat(quota.pauseNanos("A")).isEqualTo(TimeUnit.MILLISECONDS.toNanos(100));
        assertThat(quota.pauseNanos("B")).as("it is the limit of all").isEqualTo(
                TimeUnit.MILLISECONDS.toNanos(200));
        clock.advanceMs(300);
        assertThat(quota.pauseNanos("A")).isZero();
        quota.limit(TestNetwork.limits(ANY, ANY));
        for (int i = 0; i < 100; i++)
            assertThat(quota.pauseNanos("A")).isZero();
    }

    /** Connections above the rate are delayed, not refused. One may be accepted before the listener has paused. */
    @Test
    void listenerKeepsToTheRate() throws Exception {
        try (TestNetwork network = new TestNetwork(new NetLimits(1 << 20, 4 << 20, 0, 60_000, 30_000), ANY)) {
            network.quota.limit(TestNetwork.limits(ANY, 4));
            long begin = System.nanoTime();
            for (int i = 1; i <= 8; i++) {
                int opened = i;
                try (RawClient _ = network.client()) {
                    Waits.until("it is accepted", () -> network.counters.accepted() == opened);
                }
            }
            assertThat(System.nanoTime() - begin).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(240));
        }
    }

    @Test
    void anAddressAboveItsQuotaIsRefusedForATime() throws Exception {
        ConnectionQuota quota = new ConnectionQuota(limits("", Map.of()), addresses, memory, clock);
        addresses.limit(ClusterImage.EMPTY.replay(List.of(
                Events.quota("ip", "10.0.0.1", "connection_creation_rate", 2),
                Events.quota("ip", null, "connection_creation_rate", 1)), 1).after().quotas());
        assertThat(accepted(quota, 1)).isBetween(20, 21);
        assertThat(accepted(quota, 2)).isBetween(10, 11);
        assertThat(quota.refusalMs("PLAINTEXT", address(1))).isBetween(1L, 1_000L);
        clock.advanceMs(30_000);
        assertThat(quota.refusalMs("PLAINTEXT", address(1))).isZero();
        addresses.limit(ClusterImage.EMPTY.quotas());
        assertThat(accepted(quota, 2)).isEqualTo(100);
    }

    @Test
    void anAddressStartsOverWhenItsQuotaIsRaisedOrWasRemoved() throws Exception {
        ConnectionQuota quota = new ConnectionQuota(limits("", Map.of()), addresses, memory, clock);
        limitAddresses(1);
        assertThat(accepted(quota, 1)).isBetween(10, 11);
        limitAddresses(2);
        assertThat(accepted(quota, 1)).isBetween(20, 21);
        addresses.limit(ClusterImage.EMPTY.quotas());
        limitAddresses(2);
        assertThat(accepted(quota, 1)).isBetween(20, 21);
    }

    private void limitAddresses(int perSecond) {
        addresses.limit(ClusterImage.EMPTY
                .replay(List.of(Events.quota("ip", null, "connection_creation_rate", perSecond)), 1).after()
                .quotas());
    }

    private static int accepted(ConnectionQuota quota, int address) throws Exception {
        int accepted = 0;
        for (int i = 0; i < 100; i++)
            accepted += quota.refusalMs("PLAINTEXT", address(address)) == 0 ? 1 : 0;
        return accepted;
    }

    @Test
    void aQuotaAppliesInEachSpellingOfItsAddress() throws Exception {
        addresses.limit(ClusterImage.EMPTY.replay(List.of(
                Events.quota("ip", "fe80::1%eth0", "connection_creation_rate", 1),
                Events.quota("ip", "::ffff:10.0.0.1", "connection_creation_rate", 1),
                Events.quota("ip", "10.0.0.1", "connection_creation_rate", 1_000)), 1).after().quotas());
        for (InetAddress each : List.of(InetAddress.ofLiteral("fe80::1"), address(1)))
            assertThat(IntStream.range(0, 100).filter(_ -> addresses.refusalMs(each) == 0).count())
                    .as("%s", each)
                    .isBetween(10L, 11L);
    }

    @Test
    void aLowerLimitThatMatchesNoClientStopsTheNode() throws IOException {
        String key = "max.connections.per.ip.overrides=";
        ConnectionLimits.requireEffective(NodeConfigs.of(key + "10.0.0.1:1,[::1]:1,::2:1"));
        ConnectionLimits.requireEffective(NodeConfigs.of(key + "10.0.0.0/8:50", "max.connections.per.ip=5"));
        for (String each : List.of("10.0.0.0/8:1", "10.0.1:1", "10.0.0.*:0"))
            assertThatThrownBy(() -> ConnectionLimits.requireEffective(NodeConfigs.of(key + each)))
                    .isInstanceOf(IOException.class).hasMessageContaining("matches no client");
    }
}
