package io.tidemark.broker.transaction.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.common.task.Outcome;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.jspecify.annotations.Nullable;

/** Adds transactions to a {@link TestBroker}. A {@link TestTransactionCoordinator} answers for all other brokers. */
final class TestTransactions implements TestBroker.Feature {
    private static final int BLOCK = 10;

    final TestTransactionCoordinator coordinator = new TestTransactionCoordinator();
    private @Nullable TransactionService service;
    private long allocatedEnd;

    @Override
    public List<ApiHandler<?, ?>> join(BrokerContext context) {
        service = new TransactionService(new BrokerContext(context.config(), context.clock(),
                context.randomness(),
                context.metadataShard(), context.io(), context.images(), context.replicas(),
                context.readings(),
                (_, _, _, _, _, done) -> done.accept(new Outcome.Answered<>(allocate())), context.topics(),
                context.authorization(), () -> coordinator, context.budgets()), coordinator::endOffsets);
        return service.handlers();
    }

    @Override
    public TransactionVerification verifier() {
        return Objects.requireNonNull(service).verifier();
    }

    private AllocateProducerIdsResponseData allocate() {
        allocatedEnd += BLOCK;
        return new AllocateProducerIdsResponseData().setProducerIdStart(allocatedEnd - BLOCK)
                .setProducerIdLen(BLOCK);
    }
}
