package io.tidemark.testing.model.cluster;

import io.tidemark.common.task.Outcome;
import io.tidemark.testing.model.broker.BrokerInput.FetchArrives;
import io.tidemark.testing.model.broker.BrokerInput.LagChecked;
import io.tidemark.testing.model.broker.BrokerInput.ProposalEnds;
import io.tidemark.testing.model.broker.BrokerInput.SuccessorAnswers;
import io.tidemark.testing.model.broker.BrokerInput.WriteArrives;
import io.tidemark.testing.model.broker.BrokerView;
import io.tidemark.testing.model.broker.BrokerView.DoubtQuestion;
import io.tidemark.testing.model.broker.FetchAnswer;
import io.tidemark.testing.model.cluster.LateRequest.LateProposal;
import io.tidemark.testing.model.controller.ControllerEvent.ProposalArrives;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;

/** The writes, timers and requests of a broker that acts as the leader, or did so. */
record LeaderSteps(SearchScope scope, ModelState state, PossibleSteps steps, int id) {
    private static final ProposalEnds TIMED_OUT = new ProposalEnds(new Outcome.Unknown<>("No response."));
    private static final ProposalEnds NOT_SENT = new ProposalEnds(new Outcome.NotDone<>("No controller."));

    void add() {
        BrokerView broker = state.view(id);
        if (broker.isLeader()) {
            addWrite();
            addLagChecks();
        }
        AlterPartitionRequestData request = broker.proposal();
        if (request != null)
            addProposal(request);
        DoubtQuestion question = broker.question();
        if (question != null)
            steps.progress(next -> ask(next, question), "Broker %d asks broker %d about its writes in doubt.",
                    id,
                    question.successor());
    }

    /** A write that is refused before its append changes nothing, and does not count. */
    private void addWrite() {
        if (state.writes() == scope.records())
            return;
        WriteArrives write = new WriteArrives((char) ('a' + state.writes()), scope.acks());
        if (state.node(id).broker().on(write).next().view().nextOffset() > state.view(id).nextOffset())
            steps.choice(next -> {
                next.countWrite();
                next.deliver(id, write);
            }, "Broker %d appends %c.", id, write.value());
    }

    private void addLagChecks() {
        LagChecked inTime = new LagChecked(List.of());
        steps.progress(next -> next.deliver(id, inTime), "Broker %d checks its followers.", id);
        if (!steps.allows(Disturbance.LAG))
            return;
        List<Integer> others = SearchScope.BROKERS.stream().filter(each -> each != id).toList();
        for (List<Integer> overdue : List.of(others.subList(0, 1), others.subList(1, 2), others))
            steps.fault(Disturbance.LAG, next -> next.deliver(id, new LagChecked(overdue)),
                    "Broker %d finds the lag time of %s over.", id, overdue);
    }

    private void addProposal(AlterPartitionRequestData request) {
        AlterPartitionResponseData decision = state.node(id).decision();
        if (decision != null) {
            steps.progress(next -> end(next, new ProposalEnds(new Outcome.Answered<>(decision))),
                    "Broker %d receives the response to its proposal.", id);
            steps.fault(Disturbance.LATE_PROPOSAL, next -> end(next, TIMED_OUT),
                    "The response to the proposal of broker %d is lost.", id);
            return;
        }
        steps.progress(next -> {
            AlterPartitionResponseData response = next.decide(new ProposalArrives(request)).response();
            next.change(id, node -> node.withDecision(response));
        }, "The controller decides the proposal of broker %d.", id);
        steps.choice(next -> end(next, NOT_SENT), "Broker %d finds no controller for its proposal.", id);
        steps.fault(Disturbance.LATE_PROPOSAL, next -> {
            next.addLate(new LateProposal(request));
            end(next, TIMED_OUT);
        }, "The proposal of broker %d is delayed, and times out.", id);
    }

    private void end(NextState next, ProposalEnds outcome) {
        next.change(id, node -> node.withDecision(null));
        next.deliver(id, outcome);
    }

    private void ask(NextState next, DoubtQuestion question) {
        FetchAnswer answer = next.deliver(question.successor(), new FetchArrives(question.fetch(), true))
                .fetched();
        next.deliver(id, new SuccessorAnswers(Objects.requireNonNull(answer)));
    }
}
