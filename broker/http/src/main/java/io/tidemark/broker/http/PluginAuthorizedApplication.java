package io.tidemark.broker.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.AuthorizerPlugin;
import io.tidemark.common.port.Shard;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Serves calls under an authorizer that is a plug-in, for which no thread of the application may wait. A right that is
 * not known yet counts as missing, so the call changes nothing. Then the plug-in is asked, and the call is repeated.
 *
 * @param listener the name of the listener whose security applies
 */
record PluginAuthorizedApplication(HttpApplication application, AuthorizerPlugin plugin, Shard loop,
        String listener)
        implements
            HttpApplication {
    /** A call needs a round for each right that it checks only after another. */
    private static final int MAX_ROUNDS = 16;

    @Override
    public CompletableFuture<HttpReply> handle(HttpCall call) {
        return attempt(call, new KnownRights((AuthorizedCaller) call.caller()), 1);
    }

    private CompletableFuture<HttpReply> attempt(HttpCall call, KnownRights rights, int round) {
        return application
                .handle(new HttpCall(rights, call.method(), call.path(), call.query(), call.headers(),
                        call.body()))
                .thenComposeAsync(reply -> rights.unknown.isEmpty() || rights.hasChanged
                        ? CompletableFuture.completedFuture(reply)
                        : repeat(call, rights, round), loop);
    }

    private CompletableFuture<HttpReply> repeat(HttpCall call, KnownRights rights, int round) {
        RequestContext context = plugin.context(
                new RequestHeader(ApiKeys.METADATA, (short) 0, HttpEndpoint.NAME, 0),
                listener, rights.principal(), rights.caller.host());
        CompletableFuture<Optional<KnownRights>> answered = new CompletableFuture<>();
        plugin.evaluate(loop, context, rights::resolve, answered::complete);
        return answered.thenCompose(
                known -> known.isPresent() && round < MAX_ROUNDS ? attempt(call, rights, round + 1)
                        : CompletableFuture
                                .completedFuture(refusal(HttpResponseStatus.SERVICE_UNAVAILABLE.code(),
                                        "The authorizer has failed or timed out.")));
    }

    @Override
    public HttpReply refusal(int status, String message) {
        return application.refusal(status, message);
    }

    /** The plug-in's answers for one call. Used by one thread at a time. */
    private static final class KnownRights implements HttpCaller {
        private final AuthorizedCaller caller;
        private final Map<AccessRight, Boolean> answers = new HashMap<>();
        private final Set<AccessRight> unknown = new HashSet<>();
        private boolean hasChanged;

        KnownRights(AuthorizedCaller caller) {
            this.caller = caller;
        }

        KnownRights resolve() {
            unknown.forEach(each -> answers.put(each, caller.has(each)));
            unknown.clear();
            return this;
        }

        @Override
        public KafkaPrincipal principal() {
            return caller.principal();
        }

        @Override
        public InetAddress host() {
            return caller.host();
        }

        @Override
        public boolean has(AccessRight right) {
            if (!answers.containsKey(right))
                unknown.add(right);
            return answers.getOrDefault(right, false);
        }

        @Override
        public void auditRefusal(String request, AccessRight missing) {
            if (unknown.isEmpty())
                caller.auditRefusal(request, missing);
        }

        @Override
        public void audit(String request, AuditDraft event) {
            hasChanged = true;
            caller.audit(request, event);
        }
    }
}
