package io.tidemark.broker.group.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.share.MemoryShareStates;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Adds group coordinators to a {@link TestBroker}. */
final class TestGroups implements TestBroker.Feature {
    /** The result of the verification of TxnOffsetCommit requests. */
    final AtomicReference<Errors> verificationResult = new AtomicReference<>(Errors.NONE);
    private @Nullable GroupService service;

    @Override
    public List<ApiHandler<?, ?>> join(BrokerContext context) {
        service = new GroupService(context, new MemoryShareStates(),
                (_, _, _, then) -> context.metadataShard()
                        .execute(() -> then.accept(verificationResult.get())));
        return service.handlers();
    }

    GroupCoordinators coordinators() {
        return Objects.requireNonNull(service).coordinators();
    }
}
