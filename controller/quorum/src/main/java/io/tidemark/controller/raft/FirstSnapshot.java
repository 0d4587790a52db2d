package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.LocalSnapshotPbMeta;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.metadata.record.VoterAdded;
import io.tidemark.common.port.Disk;
import io.tidemark.controller.identity.RaftNames;
import io.tidemark.controller.identity.VoterFile;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.controller.storage.MessageFile;
import io.tidemark.controller.storage.RaftStorage;
import io.tidemark.controller.storage.SecretFiles;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.DurableDirectory;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * The directory of a voter whose quorum begins with existing metadata: a snapshot, and no entries.
 * All voters must get the same image. JRaft's files are written here, since JRaft itself bypasses the disk port. Blocks.
 */
public record FirstSnapshot(Disk disk, Path directory) {
    private static final long INDEX = 1;
    private static final long TERM = 1;
    /** The end offset of an image that continues no log of ours. */
    public static final long END_OFFSET = INDEX + 1;

    private static final int MAX_VOTE_BYTES = 4096;

    /** Creates the directory durably, but not atomically. The image names the voters. */
    public void write(VoterFile voter, ClusterImage image) throws IOException {
        DurableDirectory.create(disk, directory);
        SecretFiles.protect(disk, directory);
        long index = image.endOffset() - 1;
        long term = Math.max(TERM, image.epoch());
        Path snapshot = directory.resolve(RaftStorage.SNAPSHOTS)
                .resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + index);
        DurableDirectory.create(disk, snapshot);
        ImageFile.write(disk, snapshot.resolve(ImageFile.NAME), image);
        writeMessage(snapshot.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE), LocalSnapshotPbMeta.newBuilder()
                .setMeta(SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(term)
                        .addAllPeers(peers(image)))
                .addFiles(LocalSnapshotPbMeta.File.newBuilder().setName(ImageFile.NAME)
                        .setMeta(LocalFileMeta.getDefaultInstance()))
                .build());
        DurableDirectory.create(disk, directory.resolve(RaftStorage.META));
        writeMessage(votes(),
                StablePBMeta.newBuilder().setTerm(term).setVotedfor(PeerId.emptyPeer().toString()).build());
        voter.write(disk, directory);
    }

    /** Returns the event that makes a node a voter of the first image. */
    public static VoterAdded voter(NodeConfig config, Uuid directoryId) {
        var bound = config.listeners().ofControllers().getFirst();
        return VoterAdded.newBuilder().setVoterId(config.nodeId()).setDirectoryId(UuidValues.of(directoryId))
                .addListeners(
                        Listener.newBuilder().setName(bound.name()).setSecurityProtocol(bound.protocol().name)
                                .setHost(config.asVoter().host()).setPort(config.asVoter().port()))
                .addAllFeatures(KnownFeatures.ANNOUNCED).build();
    }

    private static List<String> peers(ClusterImage image) {
        List<Voter> voters = image.quorum().voters().values().stream()
                .map(each -> new Voter(each.getVoterId(), each.getListeners(0).getHost(),
                        each.getListeners(0).getPort()))
                .toList();
        return new RaftNames().ofFounders(voters).stream().map(each -> RaftSettings.peer(each).toString())
                .toList();
    }

    private void writeMessage(Path file, Message message) throws IOException {
        new AtomicFile(disk, file).write(MessageFile.encode(message));
    }

    /** Whether an adopted voter has been in a later term. Because of pre-votes, that takes a running majority. */
    public boolean hasJoinedQuorum() throws IOException, CorruptStateFileException {
        ByteBuffer content = new AtomicFile(disk, votes()).read(MAX_VOTE_BYTES);
        if (content == null)
            return false;
        try {
            return StablePBMeta.parseFrom(content.position(2 * Integer.BYTES + content.getInt()))
                    .getTerm() > TERM;
        } catch (BufferUnderflowException | IllegalArgumentException | InvalidProtocolBufferException e) {
            throw new CorruptStateFileException(votes(), "it has no term");
        }
    }

    private Path votes() {
        return directory.resolve(RaftStorage.META).resolve(RaftStorage.VOTES);
    }
}
