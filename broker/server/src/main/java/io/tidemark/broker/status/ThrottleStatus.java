package io.tidemark.broker.status;

import io.tidemark.broker.net.admission.AddressQuotas;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.quota.RequestQuotas;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.quota.QuotaKind;
import io.tidemark.common.quota.ThrottledUsage;
import io.tidemark.common.status.ClientsPart;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.ThrottledClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;

/** Describes the clients that exceed their quotas on this node. Safe on any thread. */
public record ThrottleStatus(RequestQuotas requests, AddressQuotas addresses) implements BrokerService {
    private static final Comparator<ThrottledClient> LONGEST_FIRST = Comparator
            .comparingLong(ThrottledClient::getSinceMs).reversed().thenComparing(ThrottledClient::getUser)
            .thenComparing(ThrottledClient::getClientId).thenComparing(ThrottledClient::getAddress)
            .thenComparing(ThrottledClient::getQuota);

    /** Names of clients need DescribeConfigs, as they do in quotas. */
    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(new NodeOperation<>(NodeStatusRequest::getIncludeThrottled, _ -> true,
                OperationRule.onCluster(AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS),
                OperationAudit.none(), this::list));
    }

    private void list(OperationCall<?> call) {
        List<ThrottledClient> found = new ArrayList<>();
        requests.forEachThrottled((kind, clients, usage) -> {
            ThrottledClient.Builder throttled = describe(kind, usage);
            if (!clients.user().isEmpty())
                throttled.setUser(clients.user());
            if (!clients.clientId().isEmpty())
                throttled.setClientId(clients.clientId());
            found.add(throttled.build());
        });
        addresses.forEachThrottled((address, usage) -> found
                .add(describe(QuotaKind.CONNECTIONS, usage).setAddress(address.getHostAddress()).build()));
        found.sort(LONGEST_FIRST);
        call.complete(ClientsPart.newBuilder().setThrottledClientCount(found.size()).addAllThrottledClients(
                found.subList(0, Math.min(found.size(), NodeStatusApi.MAX_CLIENTS))));
    }

    private static ThrottledClient.Builder describe(QuotaKind kind, ThrottledUsage usage) {
        ThrottledClient.Builder client = ThrottledClient.newBuilder().setQuota(kind.key())
                .setLimit(usage.limit())
                .setDelayMs(usage.delayMs())
                .setSinceMs(usage.sinceMs());
        // The active controller counts these, and only tells the delay.
        return kind == QuotaKind.MUTATIONS ? client : client.setUsage(usage.perSecond());
    }
}
