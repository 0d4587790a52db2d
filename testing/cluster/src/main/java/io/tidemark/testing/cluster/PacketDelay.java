package io.tidemark.testing.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Delays the packets that a rule of iptables passes to a netfilter queue. Needs perl. */
public record PacketDelay(int queue) {
    private static final String START = """
            exec 3< <(exec perl -e "$1" "$2" "$3" 2>&1)
            read -r line <&3
            if [[ $line == ready ]]; then echo $!; else echo "$line"; false; fi
            """;

    /** Returns a command that ends once a new process serves the queue. It prints the pid, or why it has failed. */
    public List<String> start(double delayMs) throws IOException {
        try (InputStream script = Objects.requireNonNull(PacketDelay.class.getResourceAsStream("delay.pl"))) {
            return List.of("bash", "-euc", START, "bash",
                    new String(script.readAllBytes(), StandardCharsets.UTF_8),
                    Integer.toString(queue), Double.toString(delayMs));
        }
    }

    /** The end of a rule whose packets are delayed. */
    public String target() {
        return "-j NFQUEUE --queue-num " + queue + " --queue-bypass";
    }
}
