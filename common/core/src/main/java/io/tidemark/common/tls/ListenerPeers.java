package io.tidemark.common.tls;

import io.tidemark.common.config.Listeners;

/** Who connects to a listener. */
public enum ListenerPeers {
    CLIENTS, NODES, CLIENTS_AND_NODES;

    /** The peers of a broker's listener: clients share that between brokers only if there is no other one. */
    static ListenerPeers of(String listener, Listeners listeners) {
        if (!listener.equals(listeners.interBroker()))
            return CLIENTS;
        boolean hasOther = listeners.ofClients().stream().anyMatch(each -> !each.name().equals(listener));
        return hasOther ? NODES : CLIENTS_AND_NODES;
    }
}
