package io.tidemark.controller.node;

import com.google.protobuf.ByteString;
import io.tidemark.common.port.Clock;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Relays the nodes' reports of slow disks in hellos, since tools reach neither a controller nor a broker whose shards
 * are stuck. Reports are joined without being parsed: Protobuf merges concatenated messages. Confined to the
 * controller's shard.
 */
final class SlowDiskReports {
    /** Brokers renew their reports every second. */
    static final long EXPIRY_MS = 3_000;
    static final int MAX_BROKERS = 128;
    static final int MAX_REPORT_BYTES = 8 << 10;

    private record Report(ByteString disks, long atMs) {}

    private final Clock clock;
    private final Supplier<ByteString> own;
    private final Map<Integer, Report> byBroker = new TreeMap<>();

    SlowDiskReports(Clock clock, Supplier<ByteString> own) {
        this.clock = clock;
        this.own = own;
    }

    /** Takes the report from a hello, and completes the response. */
    HelloResponse respond(HelloRequest hello, HelloResponse response) {
        if (!hello.hasSlowDisks() || response.getStatus() != CallStatus.ANSWERED)
            return response;
        long nowMs = clock.monotonicMs();
        byBroker.remove(hello.getNodeId());
        byBroker.values().removeIf(each -> nowMs - each.atMs >= EXPIRY_MS);
        ByteString disks = hello.getSlowDisks();
        if (!disks.isEmpty() && disks.size() <= MAX_REPORT_BYTES && byBroker.size() < MAX_BROKERS)
            byBroker.put(hello.getNodeId(), new Report(disks, nowMs));
        return response.toBuilder()
                .setSlowDisks(
                        byBroker.values().stream().map(Report::disks).reduce(own.get(), ByteString::concat))
                .build();
    }
}
