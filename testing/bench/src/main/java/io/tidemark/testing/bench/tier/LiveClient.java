package io.tidemark.testing.bench.tier;

import io.tidemark.testing.bench.LatencyProbe;

/**
 * A process that sends a record every millisecond and reads it. For each line of its input, a number of records, it prints
 * their p99 from end to end in milliseconds. Its arguments are the servers and the topic.
 */
final class LiveClient {
    private LiveClient() {}

    public static void main(String[] arguments) throws Exception {
        for (String line = IO.readln(); line != null; line = IO.readln())
            System.out.println(
                    LatencyProbe.measure(arguments[0], arguments[1], Integer.parseInt(line)).endToEndP99Ms());
    }
}
