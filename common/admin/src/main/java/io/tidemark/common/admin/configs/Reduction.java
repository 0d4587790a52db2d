package io.tidemark.common.admin.configs;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.TieringKeys;
import io.tidemark.common.config.key.TopicKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A way in which a topic keeps less after a change of settings than before. */
sealed interface Reduction {
    long NO_LIMIT = Long.MAX_VALUE;

    /** The keys of a topic that decide what it keeps. */
    List<ConfigKey<?>> TOPIC_KEYS = List.of(TopicKeys.CLEANUP_POLICY, TopicKeys.RETENTION_MS,
            TopicKeys.RETENTION_BYTES, TopicKeys.RETENTION_FROM_ARRIVAL_ENABLE,
            TopicKeys.MIN_COMPACTION_LAG_MS,
            TopicKeys.DELETE_RETENTION_MS, TopicKeys.REMOTE_STORAGE_ENABLE, TopicKeys.LOCAL_RETENTION_MS,
            TopicKeys.LOCAL_RETENTION_BYTES, TopicKeys.UNCLEAN_LEADER_ELECTION_ENABLE);

    /** Retention deletes the records beyond an age or a size. A limit that has not become stricter is none here. */
    record Expiry(long ms, long bytes) implements Reduction {}

    /** Local segments go earlier: those in remote storage, and with {@code isBacklogDeleted} possibly the others. */
    record LocalExpiry(long ms, long bytes, boolean isBacklogDeleted) implements Reduction {}

    /** Compaction reaches further records: all that are older than a lag. */
    record Compaction(long lagMs) implements Reduction {}

    record TombstoneExpiry(long ms) implements Reduction {}

    record RemoteRemoval() implements Reduction {}

    record UncleanElection() implements Reduction {}

    static List<Reduction> between(SettingLayers before, SettingLayers after) {
        return Stream.of(expiry(before, after), localExpiry(before, after), compaction(before, after),
                tombstoneExpiry(before, after),
                when(isSwitchedOn(TopicKeys.REMOTE_STORAGE_ENABLE, after, before), new RemoteRemoval()),
                when(isSwitchedOn(TopicKeys.UNCLEAN_LEADER_ELECTION_ENABLE, before, after),
                        new UncleanElection()))
                .flatMap(Optional::stream).toList();
    }

    /** Returns whether a change of a broker's settings could reduce a topic, whichever values of its own that has. */
    static boolean isPossible(SettingLayers before, SettingLayers after) {
        return Stream.of(TopicKeys.RETENTION_MS, TopicKeys.RETENTION_BYTES, TopicKeys.LOCAL_RETENTION_MS,
                TopicKeys.LOCAL_RETENTION_BYTES, TopicKeys.MIN_COMPACTION_LAG_MS,
                TopicKeys.DELETE_RETENTION_MS)
                .anyMatch(key -> limit(after, key) < limit(before, key))
                || !before.get(TopicKeys.CLEANUP_POLICY).containsAll(after.get(TopicKeys.CLEANUP_POLICY))
                || isSwitchedOn(TopicKeys.RETENTION_FROM_ARRIVAL_ENABLE, after, before)
                || isSwitchedOn(TopicKeys.UNCLEAN_LEADER_ELECTION_ENABLE, before, after)
                || dropsMoreBacklog(before, after);
    }

    private static Optional<Reduction> expiry(SettingLayers before, SettingLayers after) {
        long ms = stricterAge(layers -> retention(layers, TopicKeys.RETENTION_MS), before, after);
        long bytes = stricter(layers -> retention(layers, TopicKeys.RETENTION_BYTES), before, after);
        return when(ms != NO_LIMIT || bytes != NO_LIMIT, new Expiry(ms, bytes));
    }

    private static Optional<Reduction> localExpiry(SettingLayers before, SettingLayers after) {
        Function<SettingLayers, Long> age = layers -> local(layers, TopicKeys.LOCAL_RETENTION_MS,
                TopicKeys.RETENTION_MS);
        Function<SettingLayers, Long> size = layers -> local(layers, TopicKeys.LOCAL_RETENTION_BYTES,
                TopicKeys.RETENTION_BYTES);
        boolean isBacklogDeleted = deletesBacklog(after) && !has("compact", after);
        boolean dropsMore = isBacklogDeleted && dropsMoreBacklog(before, after);
        long ms = dropsMore ? age.apply(after) : stricterAge(age, before, after);
        long bytes = dropsMore ? size.apply(after) : stricter(size, before, after);
        return when(ms != NO_LIMIT || bytes != NO_LIMIT, new LocalExpiry(ms, bytes, isBacklogDeleted));
    }

    private static Optional<Reduction> compaction(SettingLayers before, SettingLayers after) {
        Function<SettingLayers, Long> lag = layers -> ifPolicy("compact", layers,
                TopicKeys.MIN_COMPACTION_LAG_MS);
        // Without a lag, it does not matter from when an age counts.
        long ms = lag.apply(after) == 0 ? stricter(lag, before, after) : stricterAge(lag, before, after);
        return when(ms != NO_LIMIT, new Compaction(ms));
    }

    private static Optional<Reduction> tombstoneExpiry(SettingLayers before, SettingLayers after) {
        long ms = stricter(layers -> ifPolicy("compact", layers, TopicKeys.DELETE_RETENTION_MS), before,
                after);
        return when(ms != NO_LIMIT && has("compact", before), new TombstoneExpiry(ms));
    }

    private static long retention(SettingLayers layers, ConfigKey<Long> key) {
        return ifPolicy("delete", layers, key);
    }

    /** Returns a local limit where it is below the total one, which an {@link Expiry} covers. */
    private static long local(SettingLayers layers, ConfigKey<Long> key, ConfigKey<Long> total) {
        long limit = limit(layers, key);
        return layers.get(TopicKeys.REMOTE_STORAGE_ENABLE) && limit < retention(layers, total) ? limit
                : NO_LIMIT;
    }

    private static long ifPolicy(String policy, SettingLayers layers, ConfigKey<Long> key) {
        return has(policy, layers) ? limit(layers, key) : NO_LIMIT;
    }

    private static long limit(SettingLayers layers, ConfigKey<Long> key) {
        long limit = layers.get(key);
        return limit >= 0 ? limit : NO_LIMIT;
    }

    private static boolean has(String policy, SettingLayers layers) {
        return layers.get(TopicKeys.CLEANUP_POLICY).contains(policy);
    }

    private static boolean deletesBacklog(SettingLayers layers) {
        return layers.get(TieringKeys.REMOTE_LOG_BACKLOG_POLICY).equals("delete");
    }

    private static boolean dropsMoreBacklog(SettingLayers before, SettingLayers after) {
        ConfigKey<Integer> share = TieringKeys.REMOTE_LOG_BACKLOG_MAX_DISK_PERCENT;
        return deletesBacklog(after) && (!deletesBacklog(before) || after.get(share) < before.get(share));
    }

    /** Returns the new limit if it is lower than the old one. */
    private static long stricter(Function<SettingLayers, Long> limit, SettingLayers before,
            SettingLayers after) {
        return limit.apply(after) < limit.apply(before) ? limit.apply(after) : NO_LIMIT;
    }

    /** An age also becomes stricter when it no longer counts from a record's arrival. */
    private static long stricterAge(Function<SettingLayers, Long> limit, SettingLayers before,
            SettingLayers after) {
        return isSwitchedOn(TopicKeys.RETENTION_FROM_ARRIVAL_ENABLE, after, before) ? limit.apply(after)
                : stricter(limit, before, after);
    }

    private static boolean isSwitchedOn(ConfigKey<Boolean> key, SettingLayers from, SettingLayers to) {
        return !from.get(key) && to.get(key);
    }

    private static Optional<Reduction> when(boolean applies, Reduction reduction) {
        return applies ? Optional.of(reduction) : Optional.empty();
    }
}
