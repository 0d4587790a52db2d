package io.tidemark.common.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.system.ShardGroup;
import io.tidemark.sim.FailingFaultHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RuleEvaluationTest {
    private static final AccessRight RIGHT = AccessRight.onCluster(AclOperation.ALTER);
    private static final RequestContext REQUEST = new RequestContext(
            new RequestHeader(ApiKeys.METADATA, (short) 0, "", 0), "",
            InetAddress.getLoopbackAddress(), KafkaPrincipal.ANONYMOUS, new ListenerName("CLIENTS"),
            SecurityProtocol.PLAINTEXT, ClientInformation.EMPTY, false);

    private final ShardGroup shards = ShardGroup.start("test", 1, new FailingFaultHandler());
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    /** Its plug-in allows everything, but only after the evaluation has ended. */
    private final RuleEvaluation evaluation = new RuleEvaluation(
            (Authorizer) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[] {Authorizer.class},
                    (_, _, _) -> ended.thenApply(_ -> List.of(AuthorizationResult.ALLOWED)).get()),
            REQUEST);

    @AfterEach
    void stop() throws InterruptedException {
        shards.close(5_000);
    }

    @Test
    void aTimeoutWaitsForTheRuleButNotForThePluginWhoseAnswerIsDropped() {
        assertThatThrownBy(() -> evaluation.run(() -> {
            evaluation.end(shards.shard(0), () -> ended.complete(true));
            assertThat(ended).isNotDone();
            return evaluation.isAllowed(RIGHT);
        })).isInstanceOf(CancellationException.class);
    }

    @Test
    void aRuleDoesNotBeginAfterTheTimeout() {
        evaluation.end(shards.shard(0), () -> ended.complete(true));
        assertThat(ended).isDone();
        assertThatThrownBy(() -> evaluation.run(() -> "ran")).isInstanceOf(CancellationException.class);
    }
}
