package io.tidemark.broker.console.link;

import com.google.protobuf.Message;
import io.tidemark.broker.http.LinkEnvironment;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.DelegatedUser;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.common.sasl.LoginThreads;
import io.tidemark.common.status.ConsolePart;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.kafka.common.acl.AclOperation;

/** Hands a connection between brokers over to a user of the console, for the rest of its life. Safe on any thread. */
public final class DelegationHandler {
    /** A console opens many connections. */
    private static final Duration AUDIT_PERIOD = Duration.ofHours(1);

    private final LinkEnvironment node;
    private final LoginThreads threads = new LoginThreads("console");

    private DelegationHandler(LinkEnvironment node) {
        this.node = node;
    }

    /** Only a broker that could grant itself any right may act for others, so that it gains nothing by that. */
    public static NodeOperation<Delegation> operation(LinkEnvironment node) {
        return new NodeOperation<>(NodeStatusRequest::hasDelegation, NodeStatusRequest::getDelegation,
                OperationRule.onCluster(AclOperation.CLUSTER_ACTION, AclOperation.ALTER),
                OperationAudit.oncePer(AUDIT_PERIOD, user -> NodeStatusApi.NAME + " acts for "
                        + user.getPrincipalType() + ":" + user.getPrincipalName()),
                new DelegationHandler(node)::handle);
    }

    private void handle(OperationCall<Delegation> call) {
        ClientConnection connection = call.connection();
        String interBroker = node.config().listeners().interBroker();
        if (connection.identity().isDelegated() || !connection.listenerName().equals(interBroker)) {
            call.complete(refusal("Only a broker on the listener " + interBroker + " may act for a user"));
            return;
        }
        Consumer<Message.Builder> respond = connection.hold(call, call::complete);
        LoginThreads.deliver(
                threads.submit(() -> DelegatedUser.decode(call.arguments(), node.settings().get())),
                connection.shard(), user -> {
                    connection.identity().delegateTo(user);
                    respond.accept(ConsolePart.newBuilder().setDelegated(true));
                }, objection -> respond.accept(refusal(objection.sentence())));
    }

    private static Message.Builder refusal(String reason) {
        return NodeStatusResponse.newBuilder().setMissingRight(reason);
    }
}
