package io.tidemark.testing.model.cluster;

import io.tidemark.testing.model.broker.BrokerInput;
import io.tidemark.testing.model.broker.BrokerInput.ImageArrives;
import io.tidemark.testing.model.broker.BrokerOutput;
import io.tidemark.testing.model.broker.BrokerView;
import io.tidemark.testing.model.broker.KnownBroker.Reaction;
import io.tidemark.testing.model.controller.ControllerEvent;
import io.tidemark.testing.model.controller.ControllerState;
import io.tidemark.testing.model.controller.ControllerState.Decided;
import io.tidemark.testing.model.controller.MetadataSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Builds the state after one transition. */
final class NextState {
    private static final Set<Errors> OUTDATED = Set.of(Errors.STALE_BROKER_EPOCH, Errors.FENCED_LEADER_EPOCH,
            Errors.INVALID_UPDATE_VERSION);

    private final SearchScope scope;
    private final ModelNode[] nodes;
    private ControllerState controller;
    private List<LateRequest> late;
    private ClientPromises promises;
    private int writes;
    private int faults;

    NextState(SearchScope scope, ModelState from) {
        this.scope = scope;
        nodes = from.nodes().toArray(new ModelNode[0]);
        controller = from.controller();
        late = from.late();
        promises = from.promises();
        writes = from.writes();
        faults = from.faults();
    }

    ModelNode node(int id) {
        return nodes[id - 1];
    }

    MetadataSnapshot metadata() {
        return controller.metadata();
    }

    void change(int id, UnaryOperator<ModelNode> change) {
        nodes[id - 1] = change.apply(node(id));
    }

    void changePromises(UnaryOperator<ClientPromises> change) {
        promises = change.apply(promises);
    }

    /** Passes an input to a broker, and what it then shows to its clients. */
    BrokerOutput deliver(int id, BrokerInput input) {
        Reaction reaction = node(id).broker().on(input);
        nodes[id - 1] = node(id).with(reaction.next());
        BrokerView broker = reaction.next().view();
        promises = promises.afterReadOf(broker);
        for (BrokerOutput.WriteAnswer each : reaction.output().writes())
            promises = scope.acknowledgesEarly()
                    ? promises.afterEarly(each, scope.alwaysSyncs(id) ? broker.durableLog() : broker.log())
                    : promises.after(each);
        return reaction.output();
    }

    /** Passes an event to the controller, and sends the brokers the resulting image. */
    Decided decide(ControllerEvent event) {
        MetadataSnapshot before = metadata();
        Decided decided = controller.decide(event);
        controller = decided.next();
        if (metadata().equals(before))
            return decided;
        for (int id : SearchScope.BROKERS) {
            MetadataSnapshot image = metadata().seenBy(id);
            if (node(id).view().isRegistered() && !image.equals(before.seenBy(id)))
                change(id, node -> node.withImages(plus(node.images(), image)));
        }
        return decided;
    }

    void addLate(LateRequest request) {
        late = plus(late, request);
    }

    void removeLate(LateRequest request) {
        List<LateRequest> left = new ArrayList<>(late);
        left.remove(request);
        late = List.copyOf(left);
    }

    void countWrite() {
        writes++;
    }

    void countFault() {
        faults++;
    }

    ModelState build() {
        if (!late.isEmpty())
            late = late.stream().filter(each -> !isOutdated(each)).toList();
        return new ModelState(controller, List.of(nodes), late, promises, writes, faults);
    }

    /** Gives a broker one of the images that are on their way; it skips the earlier ones. */
    void applyImage(int id, int index) {
        deliver(id, new ImageArrives(node(id).images().get(index)));
        change(id,
                node -> node.withImages(List.copyOf(node.images().subList(index + 1, node.images().size()))));
    }

    void applyAllImages() {
        for (int id : SearchScope.BROKERS) {
            while (!node(id).images().isEmpty())
                applyImage(id, 0);
        }
    }

    /** Returns whether the controller refuses a request for its epochs. They never fall, so it always will. */
    private boolean isOutdated(LateRequest request) {
        if (!(request instanceof LateRequest.LateProposal(var proposal)))
            return false;
        Decided decided = controller.decide(new ControllerEvent.ProposalArrives(proposal));
        AlterPartitionResponseData response = Objects.requireNonNull(decided.response());
        return decided.next().equals(controller)
                && OUTDATED.contains(Errors.forCode(response.topics().isEmpty()
                        ? response.errorCode()
                        : response.topics().getFirst().partitions().getFirst().errorCode()));
    }

    static <T> List<T> plus(List<T> list, T last) {
        List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return List.copyOf(longer);
    }
}
