package io.tidemark.common.metadata.text;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.BrokerAsyncTopicsChanged;
import io.tidemark.common.metadata.record.BrokerLogDirectoriesChanged;
import io.tidemark.common.metadata.record.BrokerRegistered;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.metadata.record.VoterAdded;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Describes events about brokers and controllers. */
final class BrokerEventFormatter {
    private BrokerEventFormatter() {}

    static String registered(BrokerRegistered event, @Nullable ClusterImage before) {
        BrokerImage old = before == null ? null : before.brokers().broker(event.getBrokerId());
        StringBuilder text = new StringBuilder(name(event.getBrokerId(), event.getBrokerEpoch()))
                .append(", registered");
        if (old != null)
            text.append(" in place of epoch ").append(old.epoch());
        text.append(event.getFenced() ? ", fenced" : ", unfenced");
        if (event.getInControlledShutdown())
            text.append(", in controlled shutdown");
        if (event.hasRack())
            text.append(", rack ").append(event.getRack());
        text.append(", incarnation ").append(UuidValues.toUuid(event.getIncarnationId()));
        text.append(", listeners ").append(FieldFormatter.addresses(event.getListenersList()));
        if (event.getFeaturesCount() > 0)
            text.append(", features ").append(FieldFormatter.features(event.getFeaturesList()));
        return text.toString();
    }

    static String logDirectories(BrokerLogDirectoriesChanged event) {
        String left = event.getLogDirectoriesList().stream().map(UuidValues::toUuid).map(Uuid::toString)
                .collect(Collectors.joining(", "));
        return format(event.getBrokerId(), event.getBrokerEpoch(),
                "has the log directories " + (left.isEmpty() ? "(none)" : left) + " online");
    }

    static String asyncTopics(BrokerAsyncTopicsChanged event) {
        String ids = event.getAsyncTopics().getIdsList().stream().map(UuidValues::toUuid).map(Uuid::toString)
                .collect(Collectors.joining(", "));
        return format(event.getBrokerId(), event.getBrokerEpoch(),
                "has writers with acks 0 or 1 or an old client for the topics "
                        + (event.getAsyncTopics().getAll() ? "(all)" : ids.isEmpty() ? "(none)" : ids));
    }

    static String format(int id, long epoch, String what) {
        return name(id, epoch) + ", " + what;
    }

    private static String name(int id, long epoch) {
        return "broker " + id + ", epoch " + epoch;
    }

    static String voterAdded(VoterAdded event, @Nullable ClusterImage before) {
        boolean moved = before != null && before.quorum().voter(event.getVoterId()) != null;
        return "controller %d with directory %s %s: %s".formatted(event.getVoterId(),
                UuidValues.toUuid(event.getDirectoryId()),
                moved ? "can be reached elsewhere" : "became a voter",
                FieldFormatter.addresses(event.getListenersList()));
    }
}
