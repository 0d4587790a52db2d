package io.tidemark.broker.mirror.port;

import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.port.Shard;

/** Connects to the brokers of a mirror's source. */
public interface SourceConnector {
    /**
     * Starts to connect with the mirror's TLS and SASL settings. Called on the shard, which owns the connection; does
     * not block, and does not call the listener before it has returned.
     */
    RequestLink open(Shard shard, MirrorChanged mirror, String host, int port, BrokerLink.Listener listener);
}
