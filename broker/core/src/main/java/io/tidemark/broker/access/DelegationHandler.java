package io.tidemark.broker.access;

import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.DelegatedUser;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.sasl.LoginThreads;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.wire.NodeStatusBody;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Hands a connection between brokers over to a user of the console, for the rest of its life. {@link GuardedNodeStatus}
 * has checked the rights of the broker that asks. Safe on any thread.
 */
public final class DelegationHandler implements NodeStatusHandler {
    private final String interBroker;
    private final MetadataCache images;
    private final NodeStatusHandler next;
    private final LoginThreads threads = new LoginThreads("console");

    public DelegationHandler(NodeConfig config, MetadataCache images, NodeStatusHandler next) {
        interBroker = config.listeners().interBroker();
        this.images = images;
        this.next = next;
    }

    @Override
    public void handle(ClientConnection connection, NodeStatusRequest request,
            Responder<ApiMessage> responder) {
        if (!request.hasDelegation()) {
            next.handle(connection, request, responder);
            return;
        }
        if (connection.isDelegated() || !connection.listenerName().equals(interBroker)) {
            responder
                    .respond(refusal("Only a broker on the listener " + interBroker + " may act for a user"));
            return;
        }
        Consumer<ApiMessage> respond = connection.hold(responder, responder::respond);
        LoginThreads.deliver(
                threads.submit(
                        () -> DelegatedUser.decode(request.getDelegation(), images.settings().broker())),
                connection.shard(), user -> {
                    connection.delegateTo(user);
                    respond.accept(
                            new NodeStatusBody(NodeStatusResponse.newBuilder().setDelegated(true).build()));
                }, objection -> respond.accept(refusal(objection.sentence())));
    }

    private static ApiMessage refusal(String reason) {
        return new NodeStatusBody(NodeStatusResponse.newBuilder().setMissingRight(reason).build());
    }
}
