package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.Voter;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.controller.storage.SegmentLogStorage;
import io.tidemark.replication.log.LogConfig;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings of a quorum node.
 *
 * @param self this node, with the address for the other nodes
 * @param directory the log's directory, including its own name
 * @param elections the times of elections
 * @param sending the limits of requests to other nodes
 * @param bytesBetweenSnapshots the number of bytes of entries after which a snapshot is taken, at least 1
 * @param log the settings of the log's segments
 */
public record RaftSettings(Voter self, Path directory, Elections elections, Sending sending,
        long bytesBetweenSnapshots, LogConfig log) {
    /** The maximum size of a request to another node, in addition to one entry. */
    private static final int MAX_BYTES_AT_ONCE = 4 << 20;

    /** The minimum election timeout: JRaft sends heartbeats at most every ten milliseconds. */
    private static final int MIN_ELECTION_MS = 50;

    /**
     * The times of elections.
     *
     * @param timeoutMs how long a follower waits for its leader before it starts an election, at least 1
     * @param voteTimeoutMs how long a candidate waits for the outcome of its election, at least 1
     * @param delayMs the maximum random delay after either, at least 1
     */
    public record Elections(int timeoutMs, int voteTimeoutMs, int delayMs) {
        public Elections {
            if (timeoutMs < 1 || voteTimeoutMs < 1 || delayMs < 1)
                throw new IllegalArgumentException("invalid election timeout");
        }
    }

    /**
     * The limits of requests to other nodes.
     *
     * @param timeoutMs how long to wait for a response, at least 1
     * @param entryBytes the maximum number of bytes of entries in a request; a single larger entry is sent as well
     * @param snapshotBytes the maximum number of bytes of a snapshot in a request
     */
    public record Sending(int timeoutMs, int entryBytes, int snapshotBytes) {
        public Sending {
            if (timeoutMs < 1 || entryBytes < 1 || snapshotBytes < 1)
                throw new IllegalArgumentException("invalid timeout or size");
        }
    }

    public RaftSettings {
        if (bytesBetweenSnapshots < 1)
            throw new IllegalArgumentException("invalid snapshot interval");
        if (!directory.endsWith(SegmentLogStorage.DIRECTORY_NAME))
            throw new IllegalArgumentException(directory + " is not a metadata log directory");
    }

    /** Reads the settings from a node's configuration. */
    public static RaftSettings of(NodeConfig config, Voter self) {
        Elections elections = new Elections(
                Math.max(MIN_ELECTION_MS, config.get(QuorumKeys.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS)),
                Math.max(MIN_ELECTION_MS, config.get(QuorumKeys.CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS)),
                Math.max(1, config.get(QuorumKeys.CONTROLLER_QUORUM_ELECTION_BACKOFF_MAX_MS)));
        Sending sending = new Sending(
                Math.max(1, config.get(QuorumKeys.CONTROLLER_QUORUM_REQUEST_TIMEOUT_MS)),
                requestBytes(config, QuorumKeys.CONTROLLER_QUORUM_FETCH_MAX_BYTES),
                requestBytes(config, QuorumKeys.CONTROLLER_QUORUM_FETCH_SNAPSHOT_MAX_BYTES));
        return new RaftSettings(self, directory(config), elections, sending,
                config.get(QuorumKeys.METADATA_LOG_MAX_RECORD_BYTES_BETWEEN_SNAPSHOTS), segments(config));
    }

    /** The directory of a node's metadata log. */
    public static Path directory(NodeConfig config) {
        return config.metadataLogDir().resolve(SegmentLogStorage.DIRECTORY_NAME);
    }

    private static int requestBytes(NodeConfig config, ConfigKey<Integer> key) {
        return Math.min(MAX_BYTES_AT_ONCE, config.get(key));
    }

    private static LogConfig segments(NodeConfig config) {
        LogConfig.Rolling standard = SegmentLogStorage.DEFAULT_CONFIG.rolling();
        return SegmentLogStorage.DEFAULT_CONFIG.with(new LogConfig.Rolling(
                config.get(QuorumKeys.METADATA_LOG_SEGMENT_BYTES),
                config.get(QuorumKeys.METADATA_LOG_SEGMENT_MS), 0, standard.segmentIndexBytes(),
                standard.indexIntervalBytes()));
    }

    PeerId selfPeer() {
        return peer(self);
    }

    static Configuration configuration(List<Voter> voters) {
        return new Configuration(voters.stream().map(RaftSettings::peer).toList());
    }

    /** Converts a voter into JRaft's peer id, whose index is the node id. */
    static PeerId peer(Voter voter) {
        return new PeerId(voter.host(), voter.port(), voter.nodeId());
    }

    /** Converts JRaft's peer id into a voter. */
    static Voter voter(PeerId peer) {
        return new Voter(peer.getIdx(), peer.getIp(), peer.getPort());
    }
}
