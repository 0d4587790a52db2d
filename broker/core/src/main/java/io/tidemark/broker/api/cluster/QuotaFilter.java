package io.tidemark.broker.api.cluster;

import io.tidemark.common.metadata.image.QuotaEntity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/** The filter of a DescribeClientQuotas request (KIP-546). Immutable. */
sealed interface QuotaFilter {
    byte EXACT = 0;
    byte DEFAULT = 1;
    byte ANY = 2;

    /**
     * A valid filter.
     *
     * @param parts conditions that an entity has to meet
     * @param isStrict whether an entity may have no further parts
     */
    record Wanted(List<Part> parts, boolean isStrict) implements QuotaFilter {
        boolean matches(QuotaEntity entity) {
            boolean hasAll = parts.stream()
                    .allMatch(wanted -> entity.parts().stream().anyMatch(wanted::matches));
            return hasAll && (!isStrict || entity.parts().size() == parts.size());
        }
    }

    /** An invalid filter, with the error for the client. */
    record Refused(Errors error, String why) implements QuotaFilter {}

    /**
     * A condition for one part of an entity.
     *
     * @param isAny whether any entity of the type matches, including the default
     * @param name otherwise the name to match; null for the default entity of the type
     */
    record Part(String type, boolean isAny, @Nullable String name) {
        boolean matches(QuotaEntity.Part part) {
            return part.type().equals(type) && (isAny || Objects.equals(part.name(), name));
        }
    }

    /** Parses the filter of a request. */
    static QuotaFilter of(DescribeClientQuotasRequestData request) {
        List<Part> parts = new ArrayList<>();
        Set<String> types = new HashSet<>();
        for (ComponentData each : request.components()) {
            Optional<Refused> refusal = refuse(each, types);
            if (refusal.isPresent())
                return refusal.get();
            parts.add(new Part(each.entityType(), each.matchType() == ANY, each.match()));
        }
        boolean isMixed = types.contains(ClientQuotaEntity.IP) && types.size() > 1;
        return isMixed ? new Refused(Errors.INVALID_REQUEST,
                "A filter cannot combine ip with user or client-id: send separate requests.")
                : new Wanted(List.copyOf(parts), request.strict());
    }

    private static Optional<Refused> refuse(ComponentData part, Set<String> types) {
        if (part.entityType().isEmpty())
            return invalid("A filter component has no entity type.");
        if (!types.add(part.entityType()))
            return invalid("The type " + part.entityType() + " is in the filter more than once.");
        if (!ClientQuotaEntity.isValidEntityType(part.entityType()))
            return Optional.of(new Refused(Errors.UNSUPPORTED_VERSION,
                    "Unsupported quota entity type " + part.entityType() + "."));
        return switch (part.matchType()) {
            case EXACT ->
                part.match() == null ? invalid("An exact match requires a name.") : Optional.empty();
            case DEFAULT, ANY -> part.match() == null ? Optional.empty()
                    : invalid("A name is only allowed with an exact match.");
            default -> invalid("Unknown match type " + part.matchType() + ".");
        };
    }

    private static Optional<Refused> invalid(String why) {
        return Optional.of(new Refused(Errors.INVALID_REQUEST, why));
    }
}
