package io.tidemark.sim;

import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bandwidth of one direction between two hosts. The connections that are sending get equal parts of it. */
final class SharedBandwidth {
    private static final double NANOS_PER_SECOND = 1e9;

    /** @param doneAtBytes the value of {@link #servedBytes} at which it is complete */
    private record Transfer(double doneAtBytes, Runnable done) {}

    private final SimulatedNetwork network;
    private final List<Transfer> transfers = new ArrayList<>();
    private double bytesPerNano;

    /** The bytes that a connection would have sent by now if it had taken part in all transfers. */
    private double servedBytes;
    private long servedNanos;
    private Shard.@Nullable Timer timer;

    SharedBandwidth(SimulatedNetwork network) {
        this.network = network;
    }

    void set(long bytesPerSecond) {
        advance();
        bytesPerNano = bytesPerSecond / NANOS_PER_SECOND;
        arm();
    }

    /** Sends one message of a connection, and calls back when its last byte has left. */
    void transfer(int bytes, Runnable done) {
        advance();
        transfers.add(new Transfer(servedBytes + bytes, done));
        transfers.sort(Comparator.comparingDouble(Transfer::doneAtBytes));
        arm();
    }

    private void advance() {
        if (!transfers.isEmpty())
            servedBytes += (network.nowNanos() - servedNanos) * bytesPerNano / transfers.size();
        servedNanos = network.nowNanos();
    }

    private void arm() {
        if (timer != null)
            timer.cancel();
        timer = null;
        if (transfers.isEmpty())
            return;
        double nanos = (transfers.getFirst().doneAtBytes - servedBytes) * transfers.size() / bytesPerNano;
        timer = network.at(servedNanos + (long) nanos, this::completeFirst);
    }

    private void completeFirst() {
        advance();
        Transfer first = transfers.removeFirst();
        arm();
        first.done.run();
    }
}
