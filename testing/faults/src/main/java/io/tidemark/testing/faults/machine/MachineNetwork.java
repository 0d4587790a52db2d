package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.PacketDelay;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The network between the machines, and its faults. Thread-safe. */
public final class MachineNetwork {
    private static final PacketDelay DELAY = new PacketDelay(1);
    private static final String DELAY_RULE = "INPUT " + DELAY.target();

    private final Hosts hosts;
    /** The process that delays the packets of each machine. */
    private final Map<Integer, String> delays = new ConcurrentHashMap<>();

    MachineNetwork(Hosts hosts) {
        this.hosts = hosts;
    }

    /** Makes a machine drop the packets from some others, until {@link #pass} is called as often. */
    public void block(List<Integer> from, int to) throws IOException {
        hosts.shell(to, "iptables -w -I " + blockRule(from));
    }

    /** Removes one {@link #block}. */
    public void pass(List<Integer> from, int to) throws IOException {
        hosts.shell(to, "iptables -w -D " + blockRule(from));
    }

    private String blockRule(List<Integer> from) {
        return "INPUT -s " + String.join(",", from.stream().map(hosts::address).toList()) + " -j DROP";
    }

    /** Makes a machine drop some of the packets that it receives. */
    public void startLoss(int machine, int percent) throws IOException {
        hosts.shell(machine, "iptables -w -I " + lossRule(percent));
    }

    public void endLoss(int machine, int percent) throws IOException {
        hosts.shell(machine, "iptables -w -D " + lossRule(percent));
    }

    private static String lossRule(int percent) {
        return "INPUT -m statistic --mode random --probability " + percent / 100.0 + " -j DROP";
    }

    /** Limits what a machine sends; what waits for its turn is delayed by up to 400 ms, and then lost. */
    public void startRateLimit(int machine, int kilobits) throws IOException {
        hosts.shell(machine,
                "tc qdisc add dev eth0 root tbf rate " + kilobits + "kbit burst 16kb latency 400ms");
    }

    public void endRateLimit(int machine) throws IOException {
        hosts.shell(machine, "tc qdisc del dev eth0 root");
    }

    /** Delays each packet that a machine receives. The rule comes last, since no other one sees a queued packet. */
    public void startDelay(int machine, int delayMs) throws IOException {
        CommandResult started = hosts.run(machine, DELAY.start(delayMs));
        if (started.exitCode() != 0)
            throw new IOException(started.failure("delay.pl"));
        delays.put(machine, started.output().strip());
        hosts.shell(machine, "iptables -w -A " + DELAY_RULE);
    }

    /** The packets that are still held back are lost. */
    public void endDelay(int machine) throws IOException {
        hosts.shell(machine, "iptables -w -D " + DELAY_RULE + " && kill " + delays.remove(machine));
    }
}
