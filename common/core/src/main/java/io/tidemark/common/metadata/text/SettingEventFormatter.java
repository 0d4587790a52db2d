package io.tidemark.common.metadata.text;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclRemoved;
import io.tidemark.common.metadata.record.ClientQuotaChanged;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.metadata.record.ProducerIdsAllocated;
import io.tidemark.common.metadata.record.ScramMechanism;
import io.tidemark.common.metadata.record.UuidValues;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Describes events about configs, quotas, credentials, ACLs, delegation tokens and producer ids. */
final class SettingEventFormatter {
    private SettingEventFormatter() {}

    static String config(ConfigChanged event, ValueRedactor shown) {
        String entries = event.getEntriesList().stream().map(each -> entry(each, shown))
                .collect(Collectors.joining(", "));
        return "config of " + resource(event.getType(), event.getName()) + ": " + entries;
    }

    private static String entry(ConfigEntry entry, ValueRedactor shown) {
        return entry.hasValue() ? entry.getKey() + " = " + shown.redact(entry.getKey(), entry.getValue())
                : entry.getKey() + " was removed";
    }

    private static String resource(ConfigResourceType type, String name) {
        return switch (type) {
            case TOPIC -> "topic " + name;
            case BROKER -> "broker " + name;
            case CLUSTER_DEFAULT -> "all brokers";
            case GROUP -> "group " + name;
            case CLIENT_METRICS -> "client metrics subscription " + name;
            case CONFIG_RESOURCE_TYPE_UNSPECIFIED, UNRECOGNIZED -> "'" + name + "', of no known type";
        };
    }

    static String quota(ClientQuotaChanged event) {
        String entity = event.getEntityList().stream()
                .map(each -> each.getType() + " " + (each.hasName() ? each.getName() : "(default)"))
                .collect(Collectors.joining(", "));
        return "quota of " + entity + ": " + event.getKey()
                + (event.hasValue() ? " = " + event.getValue() : " was removed");
    }

    static String credential(String user, ScramMechanism mechanism, String what) {
        return "the " + mechanism.name().replace('_', '-') + " credential of user " + user + " was " + what;
    }

    static String ruleRemoved(AclRemoved event, @Nullable ClusterImage before) {
        Uuid id = UuidValues.toUuid(event.getId());
        String gone = before == null ? ""
                : before.access().acls().stream().filter(each -> each.getId().equals(event.getId()))
                        .findFirst().map(each -> " (" + FieldFormatter.rule(each) + ")").orElse("");
        return "access rule " + id + " was removed" + gone;
    }

    static String token(DelegationTokenChanged event, @Nullable ClusterImage before) {
        boolean isRenewed = before != null && before.access().tokens().containsKey(event.getTokenId());
        return "delegation token %s of %s was %s, and expires at %s".formatted(event.getTokenId(),
                event.getOwner(), isRenewed ? "renewed" : "created",
                Instant.ofEpochMilli(event.getExpiresAtMs()));
    }

    static String producerIds(ProducerIdsAllocated event, @Nullable ClusterImage before) {
        if (event.getBrokerId() < 0)
            return "producer ids below " + event.getNextProducerId() + " were left to earlier eras";
        String first = before == null ? "?" : Long.toString(before.producerIds().nextProducerId());
        return String.format(Locale.ROOT, "producer ids %s to %d were given to broker %d, epoch %d", first,
                event.getNextProducerId() - 1, event.getBrokerId(), event.getBrokerEpoch());
    }
}
