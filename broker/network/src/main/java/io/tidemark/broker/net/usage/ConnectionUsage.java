package io.tidemark.broker.net.usage;

import java.util.function.BooleanSupplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** Counts what one connection uses towards its user, unless it is a broker's. Owned by the connection's shard. */
public final class ConnectionUsage {
    /** Who uses the connection now. */
    public interface Sender {
        KafkaPrincipal principal();

        boolean isBroker();
    }

    private final UsageByUser all;
    private final Sender sender;
    private @Nullable KafkaPrincipal principal;
    private @Nullable UserUsage usage;

    public ConnectionUsage(UsageByUser all, Sender sender) {
        this.all = all;
        this.sender = sender;
    }

    public void onProduced(long bytes) {
        if (!sender.isBroker())
            usage().onProduced(bytes);
    }

    public void onConsumed(long bytes) {
        if (!sender.isBroker())
            usage().onConsumed(bytes);
    }

    /** Counts a quota's delay. Another thread calls {@code isLifted}, to learn whether it has ended early. */
    public void onDelayed(long delayMs, BooleanSupplier isLifted) {
        if (!sender.isBroker())
            usage().onDelayed(delayMs, isLifted, all.clock().monotonicMs());
    }

    @SuppressWarnings("ReferenceEquality") // Only a login or a delegation replaces the principal.
    private UserUsage usage() {
        KafkaPrincipal current = sender.principal();
        if (usage == null || current != principal || usage.isRemoved()) {
            principal = current;
            usage = all.of(current);
        }
        return usage;
    }
}
