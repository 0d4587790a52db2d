package io.tidemark.controller.storage;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.util.SPI;

/**
 * The default storage factory that JRaft loads for a node without one of its own. It always throws, since RocksDB is
 * not on the class path and a node that does not use the storage ports cannot be simulated.
 * {@link RaftStorage#configure} sets a node's factory.
 */
@SPI(priority = 10)
public final class NoDefaultStorage implements JRaftServiceFactory {
    @Override
    public LogStorage createLogStorage(String uri, RaftOptions raftOptions) {
        throw refusal();
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions nodeOptions) {
        throw refusal();
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions raftOptions) {
        throw refusal();
    }

    @Override
    public LogEntryCodecFactory createLogEntryCodecFactory() {
        throw refusal();
    }

    private static IllegalStateException refusal() {
        return new IllegalStateException("a raft node without its storage: call RaftStorage.configure");
    }
}
