package io.tidemark.testing.model.broker;

import io.tidemark.replication.log.LogFlush;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.testing.model.broker.BrokerView.KnownPosition;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reaches the private fields of a replica and its disk, so that the product needs no methods for the search alone. */
final class PrivateState {
    private static final String ROLE = "role";
    private static final ClassValue<Map<String, Field>> FIELDS = new ClassValue<>() {
        @Override
        protected Map<String, Field> computeValue(Class<?> type) {
            Map<String, Field> fields = new HashMap<>();
            for (Field each : type.getDeclaredFields()) {
                each.setAccessible(true);
                fields.put(each.getName(), each);
            }
            return fields;
        }
    };

    private PrivateState() {}

    static Map<Integer, KnownPosition> followers(Partition leader) {
        Map<Integer, KnownPosition> known = new HashMap<>();
        for (Object each : progress(leader))
            known.put((int) get(each, "brokerId"),
                    new KnownPosition((long) get(each, "brokerEpoch"), (long) get(each, "logEndOffset")));
        return Map.copyOf(known);
    }

    /** Describes where a leader's epoch began, and its unsettled proposal. */
    static String ofLeader(Partition leader) {
        Object attempt = find(get(leader, ROLE + ".isr.negotiation"), "current");
        return get(leader, ROLE + ".epochStartOffset") + " " + (attempt == null ? "settled"
                : Stream.of("base", "proposedIsr", "members", "isUncertain").map(each -> get(attempt, each))
                        .toList());
    }

    /** Returns the records that a log has accepted, and not written yet. */
    static List<StoredValue> staged(PartitionLog log) {
        return Stream.of((ByteBuffer[]) get(log, "appender.staged"))
                .limit((int) get(log, "appender.stagedCount"))
                .flatMap(each -> StoredValue.decode(each.slice()).stream()).toList();
    }

    /** Describes what a replica does at the end of its turn, besides the write. */
    static String ofTurn(Partition replica) {
        if (replica.isLeader())
            return "answers " + ((List<?>) get(replica, ROLE + ".appends.appendedThisTurn")).size();
        Object role = get(replica, ROLE);
        return FIELDS.get(role.getClass()).containsKey("staged")
                && find(role, "staged") instanceof LeaderResponse response
                        ? "commits " + response.highWatermark()
                        : "";
    }

    static boolean hasLeaderAnswered(Partition follower) {
        return !get(follower, ROLE + ".leaderHighWatermark").equals(get(follower, ROLE + ".UNREPORTED"));
    }

    /** Describes what decides whether a log counts only flushed records. */
    static String ofFlushing(PartitionLog log) {
        return log.config().flushing().messages() + " " + get(log.flushing(), "isMarked");
    }

    static String marking(LogFlush flush) {
        return get(flush, "marking").toString();
    }

    /** Returns whether the last sync of a file's directory has found the file. */
    static boolean isNameDurable(SimulatedDisk disk, Path file) {
        Object directory = get(disk, "names.root");
        for (Path each : Objects.requireNonNull(file.getParent()))
            directory = Objects.requireNonNull(((Map<?, ?>) get(directory, "names")).get(each.toString()));
        return ((Map<?, ?>) get(directory, "durableNames")).containsKey(String.valueOf(file.getFileName()));
    }

    /** Returns the value of a type that a lambda has captured. */
    static <T> T captured(Runnable lambda, Class<T> type) {
        return FIELDS.get(lambda.getClass()).keySet().stream().map(name -> find(lambda, name))
                .filter(type::isInstance).map(type::cast).findAny().orElseThrow();
    }

    /** Describes the proposals that wait for the end of an earlier request. */
    static List<Object> queuedProposals(ReplicaContext context) {
        return ((List<?>) get(context.proposer(), "waiting")).stream().map(each -> get(each, "proposal"))
                .toList();
    }

    /** Makes it seem that all followers but some have just been caught up. */
    static void restartLagTimes(Partition leader, List<Integer> except, long nowMs) {
        for (Object each : progress(leader)) {
            try {
                if (!except.contains((int) get(each, "brokerId")))
                    field(each, "lastCaughtUpMs").setLong(each, nowMs);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static List<Object> progress(Partition leader) {
        return Arrays.asList((Object[]) get(leader, ROLE + ".isr.followers.all"));
    }

    /** @param path names of fields, with dots in between */
    private static Object get(Object from, String path) {
        Object found = from;
        for (String name : path.split("\\.", -1))
            found = Objects.requireNonNull(find(found, name), name);
        return found;
    }

    private static @Nullable Object find(Object owner, String name) {
        try {
            return field(owner, name).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Field field(Object owner, String name) {
        return Objects.requireNonNull(FIELDS.get(owner.getClass()).get(name),
                () -> owner.getClass() + " no longer has the field " + name);
    }
}
