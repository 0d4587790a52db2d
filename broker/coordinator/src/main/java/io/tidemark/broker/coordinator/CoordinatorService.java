package io.tidemark.broker.coordinator;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import java.util.List;

/** Tells clients where their coordinators are, of whatever kind. */
public record CoordinatorService(BrokerContext context) implements BrokerService {
    @Override
    public List<ApiHandler<?, ?>> handlers() {
        return List.of(new FindCoordinatorApi(context.images(), context.topics()));
    }
}
