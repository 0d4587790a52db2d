package io.tidemark.broker.scheduler;

import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TopicRights;
import io.tidemark.broker.api.records.ScheduleValidation;
import io.tidemark.broker.scheduler.SchedulerContext.LaneResources;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.common.budget.MemoryBudget;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Lets a test's broker admit and replay schedules. It delivers none, since it has no transaction coordinator. */
final class SchedulerFeature implements TestBroker.Feature {
    private static final int TRANSACTION_TIMEOUT_MS = 120_000;

    private final MemoryBudget budget;
    private final TopicRights writable;
    private @Nullable HostedSchedulers schedulers;

    SchedulerFeature(MemoryBudget budget, TopicRights writable) {
        this.budget = budget;
        this.writable = writable;
    }

    @Override
    public List<ApiHandler<?, ?>> join(BrokerContext context) {
        LaneResources lanes = new LaneResources(context.peers().get(), 1);
        WriterRights writers = new WriterRights(
                Authorization.of(context.config(), context.images(), context.clock()),
                context.images(), context.config().listeners());
        schedulers = new HostedSchedulers(
                new SchedulerContext(context.images(), context.clock(), context.randomness(),
                        context.io(), budget, () -> {}, TRANSACTION_TIMEOUT_MS, writers, lanes, lanes),
                context.replicas());
        return List.of();
    }

    HostedSchedulers schedulers() {
        return Objects.requireNonNull(schedulers);
    }

    @Override
    public TransactionVerification verifier() {
        return (_, _, _, callback) -> callback.accept(Errors.NONE);
    }

    @Override
    public ScheduleValidation schedules() {
        return new ScheduleAdmission(schedulers(), writable, schemas());
    }
}
