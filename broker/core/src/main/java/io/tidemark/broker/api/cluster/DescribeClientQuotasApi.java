package io.tidemark.broker.api.cluster;

import io.tidemark.broker.access.ClusterRight;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.ApiOperations;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuotaEntity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/** DescribeClientQuotas (key 48), all versions (KIP-546): the quotas of the entities that match the filter. */
public final class DescribeClientQuotasApi
        implements
            ApiHandler<DescribeClientQuotasRequestData, DescribeClientQuotasResponseData> {
    private static final byte MATCH_EXACT = 0;
    private static final byte MATCH_DEFAULT = 1;
    private static final byte MATCH_ANY = 2;

    private final Supplier<ClusterImage> images;

    public DescribeClientQuotasApi(Supplier<ClusterImage> images) {
        this.images = images;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_CLIENT_QUOTAS;
    }

    @Override
    public AccessRule<DescribeClientQuotasRequestData, DescribeClientQuotasResponseData> accessRule() {
        return new ClusterRight<>(ApiOperations.of(key()));
    }

    @Override
    public void handle(ApiRequest<DescribeClientQuotasRequestData> request,
            Responder<DescribeClientQuotasResponseData> responder) {
        responder.respond(describe(images.get(), request.body()));
    }

    static DescribeClientQuotasResponseData describe(ClusterImage image,
            DescribeClientQuotasRequestData filter) {
        DescribeClientQuotasResponseData refusal = refusal(filter);
        if (refusal != null)
            return refusal;
        List<EntryData> entries = new ArrayList<>();
        image.quotas().byEntity().forEach((entity, limits) -> {
            if (!matches(filter, entity))
                return;
            List<EntityData> parts = entity.parts().stream()
                    .map(part -> new EntityData().setEntityType(part.type()).setEntityName(part.name()))
                    .toList();
            List<ValueData> values = limits.entrySet().stream()
                    .map(each -> new ValueData().setKey(each.getKey()).setValue(each.getValue().getValue()))
                    .toList();
            entries.add(new EntryData().setEntity(parts).setValues(values));
        });
        return new DescribeClientQuotasResponseData().setEntries(entries);
    }

    /** An entity needs a part for each component of the filter; a strict filter allows no further parts. */
    private static boolean matches(DescribeClientQuotasRequestData filter, QuotaEntity entity) {
        boolean hasAll = filter.components().stream()
                .allMatch(wanted -> entity.parts().stream().anyMatch(part -> matches(wanted, part)));
        return hasAll && (!filter.strict() || entity.parts().size() == filter.components().size());
    }

    /** The default entity of a type has a null name, in both arguments. {@link #MATCH_ANY} includes it. */
    private static boolean matches(ComponentData wanted, QuotaEntity.Part part) {
        return part.type().equals(wanted.entityType())
                && (wanted.matchType() == MATCH_ANY || Objects.equals(part.name(), wanted.match()));
    }

    /** Returns the response to an invalid filter; null if it is valid. */
    private static @Nullable DescribeClientQuotasResponseData refusal(
            DescribeClientQuotasRequestData filter) {
        Set<String> types = new HashSet<>();
        for (ComponentData part : filter.components()) {
            if (part.entityType().isEmpty())
                return invalid("A filter component has no entity type.");
            if (!types.add(part.entityType()))
                return invalid("The type " + part.entityType() + " is in the filter more than once.");
            if (!ClientQuotaEntity.isValidEntityType(part.entityType()))
                return refused(Errors.UNSUPPORTED_VERSION,
                        "Unsupported quota entity type " + part.entityType() + ".");
            if (part.matchType() < MATCH_EXACT || part.matchType() > MATCH_ANY)
                return invalid("Unknown match type " + part.matchType() + ".");
            if (part.matchType() == MATCH_EXACT && part.match() == null)
                return invalid("An exact match requires a name.");
            if ((part.matchType() == MATCH_DEFAULT || part.matchType() == MATCH_ANY) && part.match() != null)
                return invalid("A name is only allowed with an exact match.");
        }
        return types.contains(ClientQuotaEntity.IP) && types.size() > 1
                ? invalid("A filter cannot combine ip with user or client-id: send separate requests.")
                : null;
    }

    private static DescribeClientQuotasResponseData invalid(String why) {
        return refused(Errors.INVALID_REQUEST, why);
    }

    private static DescribeClientQuotasResponseData refused(Errors error, String why) {
        return new DescribeClientQuotasResponseData().setErrorCode(error.code()).setErrorMessage(why)
                .setEntries(null);
    }
}
