package io.tidemark.testing.model.cluster;

import io.tidemark.testing.model.broker.BrokerInput.EpochAssigned;
import io.tidemark.testing.model.broker.BrokerInput.ImageArrives;
import io.tidemark.testing.model.broker.BrokerInput.SyncCompletes;
import io.tidemark.testing.model.broker.BrokerLearner;
import io.tidemark.testing.model.broker.KnownBroker;
import io.tidemark.testing.model.controller.ControllerState;
import io.tidemark.testing.model.controller.MetadataSnapshot;
import io.tidemark.testing.model.controller.ModelledController;
import io.tidemark.testing.model.search.StateSpace;
import io.tidemark.testing.model.search.Transition;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All that can happen to a new partition within a scope. */
public final class ReplicationModel implements StateSpace<ModelState> {
    private final SearchScope scope;
    private final List<BrokerLearner> brokers;
    private final ModelState initial;

    public ReplicationModel(SearchScope scope) {
        this.scope = scope;
        brokers = SearchScope.BROKERS.stream().map(scope::setupOf).map(BrokerLearner::new).toList();
        ControllerState controller = new ModelledController().initial(SearchScope.BROKERS, scope.replicas(),
                scope.topicConfig());
        MetadataSnapshot metadata = controller.metadata();
        int toleratedFailures = Math.min(metadata.minInsync(), scope.replicas().size()) - 1;
        initial = new ModelState(controller,
                brokers.stream().map(each -> started(each.initial(), metadata)).toList(),
                List.of(), new ClientPromises(toleratedFailures), 0, 0);
    }

    private static ModelNode started(KnownBroker broker, MetadataSnapshot metadata) {
        int id = broker.view().id();
        KnownBroker registered = broker.on(new EpochAssigned(metadata.broker(id).epoch())).next();
        KnownBroker assigned = registered.on(new ImageArrives(metadata.seenBy(id))).next();
        // A new log that syncs gets its marker by a flush.
        return new ModelNode(assigned.view().storage().sync() == null ? assigned
                : assigned.on(new SyncCompletes()).next());
    }

    @Override
    public ModelState initial() {
        return initial;
    }

    @Override
    public List<Transition<ModelState>> transitions(ModelState state) {
        PossibleSteps steps = new PossibleSteps(scope, state);
        for (int id : SearchScope.BROKERS) {
            new LeaderSteps(scope, state, steps, id).add();
            new FetchSteps(scope, state, steps, id).add();
            new StorageSteps(state, steps, id).add();
            new SessionSteps(state, steps, id).add();
        }
        new ControllerSteps(scope, state, steps).add();
        new CrashSteps(scope, state, steps).add();
        return steps.transitions();
    }

    @Override
    public @Nullable String violation(ModelState state) {
        return ProtocolProperties.violation(scope, state);
    }

    @Override
    public boolean isSettled(ModelState state) {
        return ProtocolProperties.isSettled(state);
    }

    @Override
    public List<String> describe(ModelState state) {
        List<String> parts = new ArrayList<>(List.of("controller: " + state.metadata()));
        state.nodes().forEach(each -> parts.add(each.view().toString()));
        return parts;
    }

    /** Returns how many reactions of brokers the product has been run for. */
    public long reactions() {
        return brokers.stream().mapToLong(BrokerLearner::learned).sum();
    }
}
