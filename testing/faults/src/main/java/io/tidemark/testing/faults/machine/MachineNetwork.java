package io.tidemark.testing.faults.machine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The network between the machines, and its faults. Thread-safe. */
public final class MachineNetwork {
    /** The number of the netfilter queue for delayed packets. */
    private static final String QUEUE = "1";
    private static final String DELAY_RULE = "INPUT -j NFQUEUE --queue-num " + QUEUE + " --queue-bypass";
    /** Returns once the script has bound the queue. It prints the pid, or why it has failed. */
    private static final String START_DELAY = """
            exec 3< <(exec perl -e "$1" "$2" "$3" 2>&1)
            read -r line <&3
            if [[ $line == ready ]]; then echo $!; else echo "$line"; false; fi
            """;

    private final Hosts hosts;
    /** The process that delays the packets of each machine. */
    private final Map<Integer, String> delays = new ConcurrentHashMap<>();

    MachineNetwork(Hosts hosts) {
        this.hosts = hosts;
    }

    /** Makes a machine drop the packets from another one, until {@link #pass} is called as often. */
    public void block(int from, int to) throws IOException {
        hosts.shell(to, "iptables -w -I INPUT -s " + hosts.address(from) + " -j DROP");
    }

    /** Removes one {@link #block}. */
    public void pass(int from, int to) throws IOException {
        hosts.shell(to, "iptables -w -D INPUT -s " + hosts.address(from) + " -j DROP");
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
        try (InputStream script = Objects
                .requireNonNull(MachineNetwork.class.getResourceAsStream("delay.pl"))) {
            delays.put(machine,
                    hosts.shell(machine, START_DELAY,
                            new String(script.readAllBytes(), StandardCharsets.UTF_8),
                            QUEUE, delayMs).strip());
        }
        hosts.shell(machine, "iptables -w -A " + DELAY_RULE);
    }

    /** The packets that are still held back are lost. */
    public void endDelay(int machine) throws IOException {
        hosts.shell(machine, "iptables -w -D " + DELAY_RULE + " && kill " + delays.remove(machine));
    }
}
