package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import io.tidemark.common.config.Voter;
import io.tidemark.controller.inspect.MetadataDirectory;
import io.tidemark.controller.storage.RaftStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the configuration with which JRaft will start: JRaft needs the node's own name in it before that. */
final class StoredConfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(StoredConfiguration.class);

    private StoredConfiguration() {}

    /**
     * Returns the names of the voters in the log or the snapshot, whichever is newer; during a change, the old and the
     * new ones. Empty for a new node. Blocks.
     */
    static List<Voter> read(RaftStorage storage, MetadataDirectory directory) throws IOException {
        Optional<ConfigurationEntry> logged = storage.lastConfiguration();
        long loggedIndex = logged.map(each -> each.getId().getIndex()).orElse(0L);
        Stream<PeerId> peers = directory.newestSnapshot().filter(each -> each.index() > loggedIndex)
                .map(StoredConfiguration::peers)
                .orElseGet(() -> logged.stream().flatMap(each -> each.listPeers().stream()));
        return peers.distinct().map(RaftSettings::voter).toList();
    }

    private static Stream<PeerId> peers(MetadataDirectory.Snapshot snapshot) {
        Path file = snapshot.file().resolveSibling(Snapshot.JRAFT_SNAPSHOT_META_FILE);
        LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
        try {
            if (!table.loadFromFile(file.toString()) || !table.hasMeta())
                return Stream.empty();
        } catch (IOException | RuntimeException e) {
            LOG.debug("Failed to read {}; the raft node will refuse to start", file, e);
            return Stream.empty();
        }
        return Stream
                .concat(table.getMeta().getPeersList().stream(), table.getMeta().getOldPeersList().stream())
                .flatMap(each -> Stream.ofNullable(PeerId.parsePeer(each)));
    }
}
