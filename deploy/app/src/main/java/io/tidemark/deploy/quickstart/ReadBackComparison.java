package io.tidemark.deploy.quickstart;

import io.tidemark.common.digest.Digests;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares the records that were written with those that were read.
 *
 * @param missing the number of records that were written and not read
 * @param twice the number of duplicates that were read
 * @param changed the number of records whose key or value differs from the written one
 * @param keys the number of different keys that were written
 * @param keysOutOfOrder the number of keys whose records were read in another order than they were written in
 * @param sentDigest SHA-256 of all keys and values as they were written
 * @param readDigest SHA-256 of all keys and values as they were read, sorted by their numbers
 */
record ReadBackComparison(int missing, int twice, int changed, int keys, int keysOutOfOrder,
        String sentDigest, String readDigest) {
    /**
     * Compares two lists of records.
     *
     * @param sent sorted by their numbers, which start at 0
     * @param read each partition's records in their order
     */
    static ReadBackComparison of(List<SampleRecord> sent, List<SampleRecord> read) {
        Set<Integer> seen = read.stream().map(SampleRecord::number).collect(Collectors.toSet());
        int changed = (int) read.stream().filter(each -> !isOneOf(sent, each)).count();
        Map<String, List<SampleRecord>> byKey = read.stream()
                .collect(Collectors.groupingBy(SampleRecord::key));
        int outOfOrder = (int) byKey.values().stream().filter(each -> !isInOrder(each)).count();
        int missing = (int) sent.stream().filter(each -> !seen.contains(each.number())).count();
        int keys = (int) sent.stream().map(SampleRecord::key).distinct().count();
        List<SampleRecord> sorted = read.stream()
                .sorted(Comparator.comparingInt(SampleRecord::number))
                .toList();
        return new ReadBackComparison(missing, read.size() - seen.size(), changed, keys, outOfOrder,
                digest(sent), digest(sorted));
    }

    private static boolean isOneOf(List<SampleRecord> sent, SampleRecord read) {
        return read.number() >= 0 && read.number() < sent.size() && sent.get(read.number()).equals(read);
    }

    private static boolean isInOrder(List<SampleRecord> ofOneKey) {
        for (int i = 1; i < ofOneKey.size(); i++) {
            if (ofOneKey.get(i - 1).number() > ofOneKey.get(i).number())
                return false;
        }
        return true;
    }

    private static String digest(Collection<SampleRecord> records) {
        MessageDigest digest = Digests.sha256();
        for (SampleRecord each : records) {
            digest.update(each.key().getBytes(StandardCharsets.UTF_8));
            digest.update((byte) 0);
            digest.update(each.value().getBytes(StandardCharsets.UTF_8));
            digest.update((byte) 0);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Whether each record was read exactly once, unchanged and in order. */
    boolean holds() {
        return missing == 0 && twice == 0 && changed == 0 && keysOutOfOrder == 0
                && sentDigest.equals(readDigest);
    }
}
