package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.Wording;
import org.jspecify.annotations.Nullable;

/**
 * A broker's condition.
 *
 * @param sinceMs how long it has been unavailable, in milliseconds; null if unknown, or if it serves
 * @param detail why it does not respond, as the end of a sentence, or why it is not ready, in whole sentences; may be
 *     empty
 */
public record BrokerState(int id, BrokerCondition condition, @Nullable Long sinceMs, String detail,
        SilenceCause silence) {
    /** What is known about a broker that does not answer, beyond its condition. */
    enum SilenceCause {
        NONE,
        /** It is down, although nothing shows that its process has ended. */
        FROZEN_OR_CUT_OFF,
        STALLED_DISK
    }

    BrokerState(int id, BrokerCondition condition, @Nullable Long sinceMs, String detail) {
        this(id, condition, sinceMs, detail, SilenceCause.NONE);
    }

    boolean mayBeRunning() {
        return silence != SilenceCause.NONE;
    }

    /** Says why partitions miss a replica on this broker, as a clause. */
    String clause() {
        String broker = "broker " + id;
        if (silence == SilenceCause.STALLED_DISK)
            return broker + " does not answer while it waits for its disk";
        return switch (condition) {
            case SERVING -> broker + " is available";
            case NOT_READY -> broker + " answers, but is not ready for clients";
            case SHUTTING_DOWN -> broker + " is being shut down";
            case STOPPED -> broker + " was shut down";
            case DOWN -> broker + " does not answer" + (detail.isEmpty() ? "" : ": " + detail);
            case UNREACHABLE ->
                broker + " does not answer this machine, but the controllers have not fenced it";
            case UNREGISTERED -> "there is no broker " + id + " in the cluster";
        };
    }

    /** Says what is wrong with it and for how long, as a sentence. */
    String problem() {
        if (condition == BrokerCondition.NOT_READY)
            return Wording.sentence(clause()) + "." + (detail.isEmpty() ? "" : " " + detail);
        Long lastingMs = sinceMs;
        if (lastingMs == null || silence == SilenceCause.STALLED_DISK)
            return Wording.sentence(clause()) + ".";
        String duration = Wording.duration(lastingMs);
        return switch (condition) {
            case SHUTTING_DOWN -> "Broker " + id + " has been shutting down for " + duration + ".";
            case STOPPED -> "Broker " + id + " was shut down " + duration + " ago.";
            case DOWN -> "Broker " + id + " has not answered for " + duration
                    + (detail.isEmpty() ? "." : ": " + detail + ".");
            case SERVING, NOT_READY, UNREACHABLE, UNREGISTERED -> Wording.sentence(clause()) + ".";
        };
    }

    /** What to do about brokers in this state, named as in "broker 2" or "brokers 2 and 3". */
    String remedy(String named) {
        if (silence == SilenceCause.STALLED_DISK)
            return "Check the volumes of " + named
                    + "; the replicas catch up by themselves when the disk responds.";
        if (mayBeRunning())
            return remedyForSilent(named);
        return switch (condition) {
            case SERVING -> "";
            case NOT_READY -> "Wait until " + named + " can serve; the log shows the progress.";
            case SHUTTING_DOWN, STOPPED ->
                "Start " + named + " again when the work there is done; the replicas catch up by themselves.";
            case DOWN -> "Start " + named
                    + " again; the end of the log says why it stopped. The replicas catch up by themselves.";
            case UNREACHABLE -> "Check the network and the firewall from here to " + named
                    + ", 'advertised.listeners' there, and whether it has too many connections.";
            case UNREGISTERED -> "Start " + named + ", or move the replicas to brokers that exist.";
        };
    }

    String remedy() {
        return remedy("broker " + id);
    }

    /** What to do about nodes that may be frozen or cut off. */
    static String remedyForSilent(String named) {
        return Wording.sentence(named)
                + " may still be running: check the machine, its disks and the network. A node "
                + "that was frozen or cut off rejoins by itself; restart one that stays silent.";
    }
}
