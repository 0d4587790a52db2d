package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;
import org.jspecify.annotations.Nullable;

/**
 * Creates JRaft's RPC clients; JRaft loads it as a service. There is one factory per JVM, however many nodes there
 * are, so it has no state: a client gets its node's transport from the {@link RaftNodeOptions}, a {@link
 * RaftRpcServer} from its constructor.
 */
@SPI(priority = 10)
public final class NettyRaftRpcFactory implements RaftRpcFactory {
    /** Does nothing: {@link MessageTypes} defines the messages. */
    @Override
    public void registerProtobufSerializer(String className, Object... args) {}

    @Override
    public RpcClient createRpcClient(@Nullable ConfigHelper<RpcClient> helper) {
        RpcClient client = new RaftRpcClient();
        if (helper != null)
            helper.config(client);
        return client;
    }

    @Override
    public RpcServer createRpcServer(Endpoint endpoint, @Nullable ConfigHelper<RpcServer> helper) {
        throw new UnsupportedOperationException("a server needs a transport: make a RaftRpcServer");
    }
}
