package io.tidemark.cli.produce;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.records.KeyPlacement;
import io.tidemark.common.admin.records.MalformedLine;
import io.tidemark.common.admin.records.PlacementReport;
import io.tidemark.common.port.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Sends records to where their keys are. It holds records back so that one search serves many, and keeps their order.
 * Records that need no search pass at once while none is held. The command's thread calls it, but a shutdown hook may
 * call {@link #printWarnings}.
 */
final class PlacingSender {
    static final int MAX_HELD_BYTES = 16 << 20;

    /** Held records are sent when the input pauses this long, or has only trickled for {@link #MAX_HOLD_MS}. */
    private static final int PAUSE_MS = 50;
    private static final int MAX_HOLD_MS = 1_000;
    private static final int POLL_MS = 2;
    private static final int HEADER_OVERHEAD_BYTES = 64;

    private final RecordSender sender;
    private final KeyPlacement placement;
    private final Clock clock;
    private final PrintWriter err;
    private final List<ProducerRecord<byte[], byte[]>> held = new ArrayList<>();
    private final List<Long> heldLines = new ArrayList<>();
    private long heldBytes;
    private long heldSinceMs;
    private volatile List<String> printed = List.of();
    private volatile List<String> warnings = List.of();

    PlacingSender(RecordSender sender, KeyPlacement placement, Clock clock, PrintWriter err) {
        this.sender = sender;
        this.placement = placement;
        this.clock = clock;
        this.err = err;
    }

    void send(long line, ProducerRecord<byte[], byte[]> record) throws MalformedLine {
        sender.check(record);
        if (held.isEmpty() && !placement.needsSearch(record)) {
            sender.sendChecked(line, record);
            return;
        }
        if (held.isEmpty())
            heldSinceMs = clock.monotonicMs();
        held.add(record);
        heldLines.add(line);
        heldBytes += length(record.key()) + length(record.value());
        for (Header each : record.headers())
            heldBytes += HEADER_OVERHEAD_BYTES + each.key().length() + length(each.value());
        if (held.size() == KeyPlacement.MAX_RECORDS || heldBytes >= MAX_HELD_BYTES)
            release();
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** Sends the held records unless more input follows soon. Called before each read, which may block. */
    void releaseBeforeWaiting(InputLines lines) throws IOException, CommandException {
        for (int waitedMs = 0; !held.isEmpty() && !lines.isReady(); waitedMs += POLL_MS) {
            if (waitedMs < PAUSE_MS && clock.monotonicMs() - heldSinceMs < MAX_HOLD_MS) {
                PollingPause.ofMillis(POLL_MS);
                continue;
            }
            release();
            // A pipe may never end, so the first warnings do not wait for that.
            if (printed.isEmpty())
                printWarnings();
        }
    }

    /** Places and sends the held records. */
    void release() {
        if (held.isEmpty())
            return;
        sender.finish();
        List<List<ProducerRecord<byte[], byte[]>>> placed = sender.isAccepting() ? placement.place(held)
                : List.of();
        warnings = placement.report().warnings();
        for (int at = 0; at < placed.size() && sender.isAccepting(); at++) {
            for (ProducerRecord<byte[], byte[]> each : placed.get(at))
                sender.sendChecked(heldLines.get(at), each);
        }
        held.clear();
        heldLines.clear();
        heldBytes = 0;
    }

    /** Prints the warnings that were not printed yet. */
    void printWarnings() {
        List<String> all = warnings;
        all.stream().filter(each -> !printed.contains(each)).forEach(each -> err.println("Warning: " + each));
        printed = all;
    }

    PlacementReport report() {
        return placement.report();
    }
}
