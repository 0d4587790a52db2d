package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.BrokerRegistered;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.metadata.record.SupportedFeature;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * A broker's registration and its current state. The registration is kept as a record, so that a snapshot contains all
 * fields that a newer node wrote, at any depth.
 *
 * @param registration the registration, updated with the current state
 */
public record BrokerImage(BrokerRegistered registration) {
    /** The bound on listeners, on log directories and on features. */
    static final int MAX_PARTS = 1000;

    public BrokerImage {
        int id = registration.getBrokerId();
        require(id >= 0, id, "its id is negative");
        require(registration.getBrokerEpoch() >= 0, id, "its epoch is negative");
        require(
                registration.getIncarnationId().getHigh() != 0
                        || registration.getIncarnationId().getLow() != 0,
                id, "it has no incarnation id");
        require(
                registration.getListenersCount() <= MAX_PARTS
                        && registration.getLogDirectoriesCount() <= MAX_PARTS
                        && registration.getFeaturesCount() <= MAX_PARTS,
                id, "it has more than " + MAX_PARTS + " listeners, log directories or features");
        Set<String> names = new HashSet<>();
        for (Listener listener : registration.getListenersList())
            require(names.add(listener.getName()), id, "listener " + listener.getName() + " appears twice");
        for (SupportedFeature each : registration.getFeaturesList())
            require(each.getMinLevel() <= each.getMaxLevel(), id,
                    "its lowest level of " + each.getName() + " is above its highest");
    }

    private static void require(boolean holds, int id, String otherwise) {
        if (!holds)
            throw new IllegalArgumentException(
                    "broker " + id + " cannot have registered, since " + otherwise);
    }

    public int id() {
        return registration.getBrokerId();
    }

    /** The broker epoch, which no other registration of any broker has. */
    public long epoch() {
        return registration.getBrokerEpoch();
    }

    /** The id of the broker's process. */
    public Uuid incarnationId() {
        return UuidValues.toUuid(registration.getIncarnationId());
    }

    public List<Listener> listeners() {
        return registration.getListenersList();
    }

    public Optional<Listener> listener(String name) {
        for (int i = 0; i < registration.getListenersCount(); i++) {
            if (registration.getListeners(i).getName().equals(name))
                return Optional.of(registration.getListeners(i));
        }
        return Optional.empty();
    }

    public Optional<String> rack() {
        return registration.hasRack() ? Optional.of(registration.getRack()) : Optional.empty();
    }

    /** The ids of the log directories that are online. */
    public List<Uuid> logDirectories() {
        return registration.getLogDirectoriesList().stream().map(UuidValues::toUuid).toList();
    }

    /**
     * Whether the broker has a log directory online; true as well where the directory is unknown or not yet assigned,
     * and for a replica with damaged batches or on a full disk.
     */
    public boolean isOnline(Uuid directory) {
        if (directory.equals(Uuid.ZERO_UUID) || directory.equals(ReplicaDirectories.LOST)
                || ReplicaDirectories.isMark(directory))
            return true;
        for (int i = 0; i < registration.getLogDirectoriesCount(); i++) {
            UuidValue each = registration.getLogDirectories(i);
            if (each.getHigh() == directory.getMostSignificantBits()
                    && each.getLow() == directory.getLeastSignificantBits())
                return true;
        }
        return false;
    }

    public List<SupportedFeature> features() {
        return registration.getFeaturesList();
    }

    /** Whether the broker supports this level of the feature. */
    public boolean supports(String feature, int level) {
        return KnownFeatures.isAmong(features(), feature, level);
    }

    /** Whether the broker is fenced: in no ISR, leader of no partition, and hidden from clients. */
    public boolean isFenced() {
        return registration.getFenced();
    }

    public boolean isInControlledShutdown() {
        return registration.getInControlledShutdown();
    }

    /** Whether the broker can be elected as a leader. */
    public boolean canLead() {
        return !isFenced() && !isInControlledShutdown();
    }

    @Override
    public String toString() {
        return "broker " + id() + ", epoch " + epoch() + (isFenced() ? ", fenced" : "")
                + (isInControlledShutdown() ? ", in controlled shutdown" : "");
    }
}
