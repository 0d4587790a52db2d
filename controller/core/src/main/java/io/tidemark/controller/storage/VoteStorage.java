package io.tidemark.controller.storage;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.impl.LocalRaftMetaStorage;
import com.google.protobuf.InvalidProtocolBufferException;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.IoReason;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the term and the vote in JRaft's own file, and validates it before JRaft reads it. JRaft treats a node
 * without the file as one that never voted, so that it could vote twice in one term, and does not validate the lengths
 * in the file.
 */
final class VoteStorage extends LocalRaftMetaStorage {
    private static final Logger LOG = LoggerFactory.getLogger(VoteStorage.class);
    private static final String FILE = RaftStorage.VOTES;
    private static final int MAX_BYTES = 4096;

    private final AtomicFile file;
    private final SpareRoom room;
    private final LongSupplier lastIndex;
    private volatile @Nullable String refusal;

    /**
     * @param lastIndex returns the last index of the log, which is open when {@link #init} is called; 0 if it has no
     *     entry
     */
    VoteStorage(Disk disk, Path directory, RaftOptions options, LongSupplier lastIndex) {
        super(directory.toString(), options);
        this.file = new AtomicFile(disk, directory.resolve(FILE));
        this.room = new SpareRoom(disk, directory.resolve(FILE + ".room"));
        this.lastIndex = lastIndex;
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        String validate = validate();
        if (validate == null)
            return super.init(options);
        refusal = "The votes of this node are lost: " + validate
                + "; restore the file, or remove this voter from the quorum and add it again with an empty directory.";
        LOG.error("{}", refusal);
        return false;
    }

    private @Nullable String validate() {
        try {
            ByteBuffer content = file.read(MAX_BYTES);
            if (content != null)
                return isValid(content) ? null : file.path() + " is damaged";
            return lastIndex.getAsLong() == 0 ? null : "there is a metadata log, but no " + file.path();
        } catch (IOException | CorruptStateFileException e) {
            return file.path() + " cannot be read: " + IoReason.of(e);
        }
    }

    @Override
    public boolean setTerm(long term) {
        room.make();
        return super.setTerm(term);
    }

    @Override
    public boolean setVotedFor(PeerId peer) {
        room.make();
        return super.setVotedFor(peer);
    }

    @Override
    public boolean setTermAndVotedFor(long term, PeerId peer) {
        room.make();
        return super.setTermAndVotedFor(term, peer);
    }

    /** Whether the content is a name and a message, each preceded by its length. */
    private static boolean isValid(ByteBuffer content) {
        try {
            int name = content.getInt();
            if (name < 0 || name > content.remaining())
                return false;
            content.position(content.position() + name);
            if (content.getInt() != content.remaining())
                return false;
            return StablePBMeta.parseFrom(content).getTerm() >= 0;
        } catch (BufferUnderflowException | InvalidProtocolBufferException damaged) {
            return false;
        }
    }

    /** Why {@link #init} failed, as a sentence; null if it did not fail. */
    @Nullable
    String refusal() {
        return refusal;
    }
}
