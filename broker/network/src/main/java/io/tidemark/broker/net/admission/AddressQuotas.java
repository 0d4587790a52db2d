package io.tidemark.broker.net.admission;

import io.netty.util.NetUtil;
import io.tidemark.common.metadata.image.QuotaEntity;
import io.tidemark.common.metadata.image.QuotasImage;
import io.tidemark.common.metadata.record.ClientQuotaChanged;
import io.tidemark.common.port.Clock;
import io.tidemark.common.quota.QuotaKind;
import io.tidemark.common.quota.RateWindows;
import io.tidemark.common.quota.ThrottledUsage;
import io.tidemark.common.quota.UsageMeter;
import io.tidemark.common.quota.UsageMeters;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/** The quotas on the rate of new connections from one address (KIP-612). Safe on any thread. */
public final class AddressQuotas {
    /**
     * The limits per second.
     *
     * @param byAddress the limits of single addresses
     * @param ofOthers the limit of each other address; null for none
     */
    private record AddressRates(Map<InetAddress, Double> byAddress, @Nullable Double ofOthers) {
        static final AddressRates NONE = new AddressRates(Map.of(), null);

        static AddressRates of(QuotasImage quotas) {
            Map<InetAddress, Double> byAddress = new HashMap<>();
            Double ofOthers = null;
            for (var each : quotas.byEntity().entrySet()) {
                QuotaEntity.Part part = each.getKey().parts().getFirst();
                ClientQuotaChanged limit = each.getValue().get(QuotaKind.CONNECTIONS.key());
                if (!part.type().equals(ClientQuotaEntity.IP) || limit == null)
                    continue;
                if (part.name() == null)
                    ofOthers = limit.getValue();
                else
                    address(part.name())
                            .ifPresent(address -> byAddress.merge(address, limit.getValue(), Math::min));
            }
            return new AddressRates(Map.copyOf(byAddress), ofOthers);
        }

        /** Parses any spelling of an address, without its zone. If several spellings have a limit, the lowest counts. */
        private static Optional<InetAddress> address(String text) {
            try {
                return Optional
                        .of(InetAddress.getByAddress(NetUtil.createByteArrayFromIpAddressString(text)));
            } catch (UnknownHostException _) {
                return Optional.empty();
            }
        }

        /** The limit of an address; infinite if it has none. */
        double limit(InetAddress address) {
            return byAddress.getOrDefault(address, ofOthers == null ? Double.POSITIVE_INFINITY : ofOthers);
        }
    }

    private final Clock clock;
    private final UsageMeters<InetAddress> meters;
    private volatile AddressRates rates = AddressRates.NONE;

    /** Creates quotas without any limit. */
    public AddressQuotas(RateWindows windows, Clock clock) {
        this.clock = clock;
        meters = new UsageMeters<>(windows, windows.lengthMs(), clock.monotonicMs());
    }

    /** Replaces all limits. The connections so far count towards the new ones, except those that were raised. */
    public void limit(QuotasImage quotas) {
        AddressRates before = rates;
        AddressRates now = AddressRates.of(quotas);
        rates = now;
        meters.forgive(address -> now.limit(address) > before.limit(address), clock.monotonicMs());
    }

    /**
     * Counts a new connection, unless its address exceeds the limit.
     *
     * @return 0 if it is accepted, otherwise the time after which to close it, in milliseconds
     */
    public long refusalMs(InetAddress from) {
        AddressRates now = rates;
        Double own = now.byAddress().get(from);
        Double limit = own == null ? now.ofOthers() : own;
        if (limit == null)
            return 0;
        long nowMs = clock.monotonicMs();
        UsageMeter.Admission admission = meters.of(from, own != null, nowMs).admit(1, limit, nowMs);
        return admission.isAdmitted() ? 0 : admission.delayMs();
    }

    /** Forgets addresses that were not seen for an hour. */
    public void forgetUnused() {
        meters.forgetUnused(clock.monotonicMs());
    }

    /** Passes on all addresses whose connections were refused lately. */
    public void forEachThrottled(BiConsumer<InetAddress, ThrottledUsage> action) {
        meters.forEachThrottled(clock.monotonicMs(), action);
    }
}
