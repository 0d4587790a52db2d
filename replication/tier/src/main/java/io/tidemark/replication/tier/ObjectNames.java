package io.tidemark.replication.tier;

import java.math.BigInteger;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/**
 * The names of the objects of partitions:
 *
 * <pre>
 *   topics/TOPIC/TOPICID/PARTITION/
 *       leader-LEADEREPOCH                       who may write: the last one
 *       owner                                    a copy of that one ({@link PartitionClaim})
 *       manifest-LEADEREPOCH-NUMBER              the segments; the last one counts
 *       diverged-LEADEREPOCH-NUMBER              segments whose history an unclean election has ended
 *       former-LEADEREPOCH-SECONDS               segments that stay until that time ({@link FormerLogs})
 *       BASEOFFSET-LEADEREPOCH-UNIQUE.log        batches of a segment
 *       BASEOFFSET-LEADEREPOCH-UNIQUE.index      where they are, and the aborted transactions
 *       BASEOFFSET-LEADEREPOCH-UNIQUE.snapshot   the producers' states at its end, if there are any
 * </pre>
 *
 * <p>TOPIC is the name that the topic was created with ({@link RemoteLocation}).
 */
public final class ObjectNames {
    /** The folder with a folder for each name of a topic. */
    public static final String TOPICS = "topics/";

    static final String LEADER = "leader-";
    public static final String OWNER = "owner";
    static final String MANIFEST = "manifest-";
    static final String DIVERGED = "diverged-";
    static final String FORMER = "former-";
    public static final String LOG = ".log";
    static final String INDEX = ".index";
    static final String PRODUCERS = ".snapshot";

    /** The epoch of a name that no leader writes; later than all, so that none deletes the object. */
    static final int FOREIGN = Integer.MAX_VALUE;

    /** The names that leaders write; one of the groups is the leader epoch. */
    private static final Pattern NAME = Pattern.compile(
            "leader-(\\d{10})|(?:manifest|diverged|former)-(\\d{10})-\\d{10}|\\d{20}-(\\d{1,10})-[0-9a-f]{8}(?:\\.[a-z]+)?");

    private ObjectNames() {}

    /** The folder of a topic's partitions; it ends with a slash. */
    public static String folderOf(String topic, Uuid topicId) {
        return TOPICS + topic + "/" + topicId + "/";
    }

    static String leader(int leaderEpoch) {
        return LEADER + padded(leaderEpoch, 10);
    }

    /** @param kind {@link #MANIFEST}, {@link #DIVERGED} or {@link #FORMER} */
    static String numbered(String kind, int leaderEpoch, long number) {
        return kind + padded(leaderEpoch, 10) + "-" + padded(number, 10);
    }

    static long numberOf(String numbered) {
        return Long.parseLong(numbered.substring(numbered.lastIndexOf('-') + 1));
    }

    /** The name of a segment's objects, without their suffixes. */
    static String segment(long baseOffset, int leaderEpoch, int unique) {
        return "%s-%s-%08x".formatted(padded(baseOffset, 20), leaderEpoch, unique);
    }

    static List<String> objectsOf(RemoteSegment segment) {
        String name = segment.name();
        return segment.hasProducers() ? List.of(name + LOG, name + INDEX, name + PRODUCERS)
                : List.of(name + LOG, name + INDEX);
    }

    /** Returns the epoch of the leader that has written an object of a partition's folder, or {@link #FOREIGN}. */
    static int epochOf(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches() ? (int) Math.min(FOREIGN, Long.parseLong(parts.replaceFirst("$1$2$3")))
                : FOREIGN;
    }

    /** Returns whether a name is that of one of a segment's objects. */
    static boolean isOfSegment(String name) {
        return name.startsWith("0") && epochOf(name) != FOREIGN;
    }

    /** Returns the base offset in the name of a segment's object. */
    static long baseOffsetOf(String name) {
        return new BigInteger(name.substring(0, name.indexOf('-'))).min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
    }

    /** Unlike a format, this has the same digits in every locale. */
    private static String padded(long number, int digits) {
        String text = Long.toString(number);
        return "0".repeat(digits - text.length()) + text;
    }
}
