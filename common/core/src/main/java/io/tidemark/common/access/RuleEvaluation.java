package io.tidemark.common.access;

import io.tidemark.common.port.Shard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;

/**
 * One run of a rule that asks a plug-in. The rule uses a request or a response, which its shard needs back after a
 * timeout. So the shard ends an evaluation only while the rule is not running, and a late answer unwinds the rule.
 */
final class RuleEvaluation {
    private enum Phase {
        /** The rule has not begun, waits for the plug-in, or has returned. */
        PAUSED, RUNNING, ENDED
    }

    private final Authorizer plugin;
    private final AuthorizableRequestContext request;
    private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.PAUSED);
    /** Rules repeat questions, and rely on equal answers. */
    private final Map<AccessRight, Boolean> answers = new HashMap<>();

    RuleEvaluation(Authorizer plugin, AuthorizableRequestContext request) {
        this.plugin = plugin;
        this.request = request;
    }

    <T> T run(Supplier<T> rule) {
        resume();
        try {
            return rule.get();
        } finally {
            phase.compareAndSet(Phase.RUNNING, Phase.PAUSED);
        }
    }

    boolean isAllowed(AccessRight right) {
        return answers.computeIfAbsent(right, _ -> {
            ResourcePattern resource = new ResourcePattern(right.type(), right.name(), PatternType.LITERAL);
            List<Action> actions = List.of(new Action(right.operation(), resource, 1, true, true));
            return ask(() -> plugin.authorize(request, actions).getFirst());
        });
    }

    boolean isAllowedOnAny(AclOperation operation, ResourceType type) {
        return ask(() -> plugin.authorizeByResourceType(request, operation, type));
    }

    private boolean ask(Supplier<AuthorizationResult> question) {
        phase.compareAndSet(Phase.RUNNING, Phase.PAUSED);
        AuthorizationResult answer = question.get();
        resume();
        return answer == AuthorizationResult.ALLOWED;
    }

    private void resume() {
        if (!phase.compareAndSet(Phase.PAUSED, Phase.RUNNING))
            throw new CancellationException("The answer came after the timeout");
    }

    /** Runs a task on the shard as soon as the rule can no longer run. */
    void end(Shard shard, Runnable then) {
        if (phase.compareAndSet(Phase.PAUSED, Phase.ENDED))
            then.run();
        else
            shard.schedule(1, () -> end(shard, then));
    }
}
