package io.tidemark.controller.storage;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import io.tidemark.common.port.Disk;
import io.tidemark.common.system.IoReason;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the term and the vote in JRaft's file format, through the {@link Disk}. Unlike JRaft's own storage, it refuses
 * to start without the file, since the node could then vote twice in one term, and it writes a new term together with
 * the vote in it. JRaft writes under its node's lock; any thread may read.
 */
final class VoteStorage implements RaftMetaStorage {
    private static final Logger LOG = LoggerFactory.getLogger(VoteStorage.class);
    private static final int MAX_BYTES = 4096;

    /** @param candidate empty if the node has not voted in the term */
    record TermVote(long term, PeerId candidate) {
        /** Returns the vote in a file's content; empty if it is damaged. */
        static Optional<TermVote> decode(ByteBuffer content) {
            PeerId candidate = new PeerId();
            try {
                return MessageFile.decode(content, StablePBMeta.parser())
                        .filter(meta -> meta.getTerm() >= 0 && candidate.parse(meta.getVotedfor()))
                        .map(meta -> new TermVote(meta.getTerm(), candidate));
            } catch (IllegalArgumentException | IndexOutOfBoundsException invalidIpv6Address) {
                return Optional.empty();
            }
        }

        ByteBuffer encode() {
            return MessageFile.encode(
                    StablePBMeta.newBuilder().setTerm(term).setVotedfor(candidate.toString()).build());
        }
    }

    private final AtomicFile file;
    private final SegmentLogStorage log;
    private final VoteWriteListener listener;
    private volatile TermVote stored = new TermVote(0, PeerId.emptyPeer());
    private volatile @Nullable RequestVoteRequest lastRequest;
    private volatile @Nullable NodeImpl node;
    private volatile @Nullable String refusal;

    /** @param log is open when {@link #init} is called */
    VoteStorage(Disk disk, Path directory, SegmentLogStorage log, VoteWriteListener listener) {
        this.file = new AtomicFile(disk, directory.resolve(RaftStorage.VOTES));
        this.log = log;
        this.listener = listener;
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        node = options.getNode();
        String problem = load();
        if (problem == null)
            return true;
        refusal = "The votes of this node are lost: " + problem
                + "; restore the file, or remove this voter from the quorum and add it again with an empty directory.";
        LOG.error("{}", refusal);
        return false;
    }

    /** Reads the file, and returns what is wrong with it; null if nothing is. */
    private @Nullable String load() {
        try {
            ByteBuffer content = file.read(MAX_BYTES);
            if (content == null)
                return log.getLastLogIndex() == 0 ? null : "there is a metadata log, but no " + file.path();
            TermVote vote = TermVote.decode(content).orElse(null);
            if (vote == null)
                return file.path() + " is damaged";
            stored = vote;
            return null;
        } catch (IOException | CorruptStateFileException e) {
            return file.path() + " cannot be read: " + IoReason.of(e);
        }
    }

    /** Called on any thread before JRaft handles a request for this node's vote. */
    void onVoteRequest(RequestVoteRequest request) {
        lastRequest = request;
    }

    @Override
    public boolean setTerm(long term) {
        return store(new TermVote(term, stored.candidate()));
    }

    @Override
    public boolean setVotedFor(PeerId candidate) {
        return store(new TermVote(stored.term(), candidate.copy()));
    }

    @Override
    public boolean setTermAndVotedFor(long term, PeerId candidate) {
        return store(new TermVote(term, candidate.isEmpty() ? expectedVote(term) : candidate.copy()));
    }

    /**
     * Returns the vote that JRaft is about to cast in a term that it enters, or an empty one. JRaft stores a
     * candidate's term first and the vote afterwards; writing both at once saves two fsyncs.
     *
     * <p>If JRaft votes for another node after all, it replaces a vote that nobody has received. After a restart it
     * takes the vote as cast, so raft's condition must hold: the candidate's log is as recent as all that this node has
     * acknowledged. That is at most what is on disk now, as JRaft acknowledges nothing to an earlier term's leader.
     */
    private PeerId expectedVote(long term) {
        RequestVoteRequest request = lastRequest;
        PeerId candidate = new PeerId();
        if (request == null || request.getTerm() != term || !candidate.parse(request.getServerId()))
            return PeerId.emptyPeer();
        LogEntry last = log.getEntry(log.getLastLogIndex());
        LogId candidatesLast = new LogId(request.getLastLogIndex(), request.getLastLogTerm());
        return last != null && candidatesLast.compareTo(last.getId()) >= 0 ? candidate : PeerId.emptyPeer();
    }

    private boolean store(TermVote vote) {
        if (vote.equals(stored))
            return true;
        Runnable onEnd = listener.onWrite();
        try {
            file.write(vote.encode());
            stored = vote;
            return true;
        } catch (IOException e) {
            stopNode(e);
            return false;
        } finally {
            onEnd.run();
        }
    }

    private void stopNode(IOException cause) {
        NodeImpl owner = node;
        if (owner != null)
            owner.onError(new RaftException(ErrorType.ERROR_TYPE_META, RaftError.EIO,
                    "Failed to write %s: %s", file.path(), IoReason.of(cause)));
    }

    @Override
    public long getTerm() {
        return stored.term();
    }

    @Override
    public PeerId getVotedFor() {
        return stored.candidate().copy();
    }

    /** Does nothing: each change is on disk already. */
    @Override
    public void shutdown() {}

    /** Why {@link #init} failed, as a sentence; null if it did not fail. */
    @Nullable
    String refusal() {
        return refusal;
    }
}
