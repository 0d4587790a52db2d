package io.tidemark.controller.service;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.ControllerCommand;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.audit.ChangeOrigin;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.PolicyVerdicts.PolicyQuestion;
import io.tidemark.controller.decision.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * A request that a policy must permit, while the controller does not wait for the policy. The request is decided on
 * trial, which finds the questions. With the verdicts it is submitted again, and is decided in earnest if the metadata of
 * that moment raises no other question. Confined to the controller's shard.
 */
final class PolicyCheckedCommand<R> implements ControllerCommand<R> {
    private static final int MAX_ROUNDS = 8;
    private static final Optional<Refusal> UNCHECKED = Optional.of(new Refusal(Errors.POLICY_VIOLATION,
            "The policy has not checked this part of the request: send it again."));

    private final ControllerCommand<R> command;
    private final ControllerCommand<R> trial;
    private final Map<PolicyQuestion, Optional<Refusal>> verdicts = new HashMap<>();
    private final List<PolicyQuestion> open = new ArrayList<>();
    private int rounds;

    /** @param trial the same command, but free of charge to the client's quota */
    PolicyCheckedCommand(ControllerCommand<R> command,
            ControllerCommand<R> trial) {
        this.command = command;
        this.trial = trial;
    }

    void submit(QuorumController controller, PolicyPlugins policies, ChangeOrigin origin,
            Consumer<Outcome<R>> done) {
        open.clear();
        controller.submit(this, origin, outcome -> {
            if (open.isEmpty() || !(outcome instanceof Outcome.Answered))
                done.accept(outcome);
            else if (++rounds > MAX_ROUNDS)
                done.accept(new Outcome.NotDone<>(Errors.POLICY_VIOLATION,
                        "The policy could not check the request: it is too large, or its resources keep changing."));
            else
                policies.ask(controller.shard(), List.copyOf(open),
                        answers -> answers.ifPresentOrElse(answered -> {
                            verdicts.putAll(answered);
                            submit(controller, policies, origin, done);
                        }, () -> done.accept(new Outcome.NotDone<>(Errors.POLICY_VIOLATION,
                                "The policy has failed or timed out; the active controller's log has the reason."))));
        });
    }

    @Override
    public ControllerResult<R> decide(ClusterImage image, DecisionContext context) {
        R presumed = trial.decide(image, context.checkedBy(question -> presume(question.get()))).response();
        return open.isEmpty()
                ? command.decide(image,
                        context.checkedBy(question -> verdicts.getOrDefault(question.get(), UNCHECKED)))
                : ControllerResult.withoutRecords(presumed);
    }

    /** A trial presumes consent, so that the bound on a request's records also bounds its questions. */
    private Optional<Refusal> presume(PolicyQuestion question) {
        if (!verdicts.containsKey(question))
            open.add(question);
        return verdicts.getOrDefault(question, Optional.empty());
    }

    @Override
    public int requestBytes() {
        return command.requestBytes();
    }

    @Override
    public int responseBytes(R response) {
        return command.responseBytes(response);
    }

    @Override
    public String toString() {
        return command.toString();
    }
}
