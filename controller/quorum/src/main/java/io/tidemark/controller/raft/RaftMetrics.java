package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.RecentValues;
import io.tidemark.controller.storage.RaftStorage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The metrics of this node's part in the quorum. JRaft's methods take its node's lock. */
final class RaftMetrics implements MetricSource {
    private static final int NOBODY = -1;

    /** Values that only rise. */
    private record Progress(long lastIndex, long commits, long commitNanos) {}

    private final Node node;
    private final RaftStorage storage;
    private final CommitLatency latency;
    private final RecentValues<Progress> recent;

    RaftMetrics(Node node, RaftStorage storage, CommitLatency latency) {
        this.node = node;
        this.storage = storage;
        this.latency = latency;
        recent = new RecentValues<>(latency.nowNanos(), new Progress(0, 0, 0));
    }

    @Override
    public void addTo(MetricPage page) {
        gauge(page, "current_epoch", "The term of the quorum.", storage.term());
        gauge(page, "current_leader", "The node id of the active controller; -1 if there is none.",
                id(node.getLeaderId()));
        gauge(page, "current_vote", "The node id that this node has voted for in its term; -1 for none.",
                id(storage.vote()));
        gauge(page, "high_watermark", "The offset after the last committed entry.",
                node.getLastCommittedIndex() + 1);
        gauge(page, "log_end_offset", "The offset after the last entry of this node's log.",
                storage.lastIndex() + 1);
        page.gauge("kafka_server_raftmetrics_current_state", "The node's role in the quorum; always 1.",
                "current_state").add(1, state());
        addRates(page);
    }

    private void addRates(MetricPage page) {
        long nowNanos = latency.nowNanos();
        Progress now = new Progress(storage.lastIndex(), latency.commits(), latency.nanos());
        RecentValues.Timed<Progress> before = recent.exchange(nowNanos, now);
        // At first the log was not open; the entries that it had then are not new.
        long first = before.value().lastIndex == 0 ? now.lastIndex : before.value().lastIndex;
        double entries = Math.max(0, now.lastIndex - first) / before.secondsUntil(nowNanos);
        boolean leads = node.isLeader(false);
        gauge(page, "append_records_rate", "Entries a second that this node appends as the leader.",
                leads ? entries : 0);
        gauge(page, "fetch_records_rate", "Entries a second that this node gets from the leader.",
                leads ? 0 : entries);
        long commits = now.commits - before.value().commits;
        long nanos = now.commitNanos - before.value().commitNanos;
        gauge(page, "commit_latency_avg", "Milliseconds from a proposal of this node until it is committed.",
                commits == 0 ? 0 : nanos / (double) commits / TimeUnit.MILLISECONDS.toNanos(1));
    }

    private static void gauge(MetricPage page, String name, String help, double value) {
        page.gauge("kafka_server_raftmetrics_" + name, help).add(value);
    }

    private static void gauge(MetricPage page, String name, String help, long value) {
        gauge(page, name, help, (double) value);
    }

    private static int id(@Nullable PeerId peer) {
        return peer == null || peer.isEmpty() ? NOBODY : peer.getIdx();
    }

    private String state() {
        return switch (node.getNodeState()) {
            case STATE_LEADER, STATE_TRANSFERRING -> "leader";
            case STATE_CANDIDATE -> "candidate";
            case STATE_FOLLOWER -> "follower";
            default -> "unattached";
        };
    }
}
