package io.tidemark.controller.storage;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.DurableDirectory;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The storage of one raft node, in one directory: the log's segments, the term and the vote in {@code raft-meta}, and
 * the snapshots in {@code snapshots}. {@link #configure} passes it to the node by
 * {@link NodeOptions#setServiceFactory}; JRaft uses it when the node starts.
 */
public final class RaftStorage implements JRaftServiceFactory {
    public static final String META = "raft-meta";
    /** The file of the term and the vote in {@link #META}. */
    public static final String VOTES = "raft_meta";
    public static final String SNAPSHOTS = "snapshots";

    private final Path directory;
    private final LogEnvironment environment;
    private final LogConfig logConfig;
    private final VoteWriteListener voteWrites;
    private volatile @Nullable SegmentLogStorage log;
    private volatile @Nullable VoteStorage votes;

    /**
     * Creates the storage of one node.
     *
     * @param directory named {@link SegmentLogStorage#DIRECTORY_NAME}; created if it does not exist
     * @param environment not shared with another log; its disk must be the machine's, since JRaft writes parts of
     *     snapshots itself
     */
    public RaftStorage(Path directory, LogEnvironment environment, LogConfig logConfig,
            VoteWriteListener voteWrites) {
        this.directory = directory;
        this.environment = environment;
        this.logConfig = logConfig;
        this.voteWrites = voteWrites;
    }

    /** Creates the directories durably, and configures a node to use them and to sync all writes. */
    public void configure(NodeOptions options) throws IOException {
        Disk disk = environment.disk();
        DurableDirectory.create(disk, directory.resolve(META));
        DurableDirectory.create(disk, directory.resolve(SNAPSHOTS));
        options.setServiceFactory(this);
        options.setLogUri(directory.toString());
        options.setRaftMetaUri(directory.resolve(META).toString());
        options.setSnapshotUri(directory.resolve(SNAPSHOTS).toString());
        options.getRaftOptions().setSync(true);
        options.getRaftOptions().setSyncMeta(true);
    }

    /** Opens the log before the node starts, and returns its newest configuration, if it has one. Blocks. */
    public Optional<ConfigurationEntry> lastConfiguration() {
        SegmentLogStorage created = new SegmentLogStorage(directory, environment, logConfig);
        log = created;
        return created.lastConfiguration();
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions raftOptions) {
        SegmentLogStorage opened = log;
        SegmentLogStorage created = opened != null ? opened
                : new SegmentLogStorage(directory, environment, logConfig);
        log = created;
        return created;
    }

    /** The index of the log's last entry on disk; 0 before the log is open. Callable on any thread. */
    public long lastIndex() {
        SegmentLogStorage created = log;
        return created == null ? 0 : created.getLastLogIndex();
    }

    /** Called on any thread before JRaft handles a request for this node's vote, which then takes a single write. */
    public void onVoteRequest(RequestVoteRequest request) {
        VoteStorage created = votes;
        if (created != null)
            created.onVoteRequest(request);
    }

    /** The current term; 0 before the votes are open. Callable on any thread, which may see it a moment late. */
    public long term() {
        VoteStorage created = votes;
        return created == null ? 0 : created.getTerm();
    }

    /** The node that this one has voted for in the current term; null or empty for none. As {@link #term}. */
    public @Nullable PeerId vote() {
        VoteStorage created = votes;
        return created == null ? null : created.getVotedFor();
    }

    /**
     * Why the log or the votes could not be opened, as a sentence; null when they could be opened or were not opened
     * yet.
     */
    public @Nullable String refusal() {
        VoteStorage created = votes;
        String refusal = created == null ? null : created.refusal();
        return refusal == null ? logRefusal() : refusal;
    }

    /** Like {@link #refusal}, for the log alone. */
    public @Nullable String logRefusal() {
        SegmentLogStorage created = log;
        return created == null ? null : created.refusal();
    }

    /** Closes the log, which JRaft leaves open when its node fails to start. Has no effect when the log is closed. */
    public void close() {
        SegmentLogStorage created = log;
        if (created != null)
            created.shutdown();
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return new DurableSnapshotStorage(directory.resolve(SNAPSHOTS), environment.disk(),
                options.getRaftOptions());
    }

    /** JRaft calls this after it has opened the log. */
    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions raftOptions) {
        VoteStorage created = new VoteStorage(environment.disk(), directory.resolve(META),
                Objects.requireNonNull(log), voteWrites);
        votes = created;
        return created;
    }

    /** Not used: {@link SegmentLogStorage} has its own format. */
    @Override
    public LogEntryCodecFactory createLogEntryCodecFactory() {
        return LogEntryV2CodecFactory.getInstance();
    }
}
