package io.tidemark.common.admin.records;

import io.tidemark.common.admin.records.KeyLocations.Doubt;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.text.Printable;
import io.tidemark.common.text.ReadableText;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Says where {@link KeyPlacement} has sent records, in one sentence for each outcome however many records have it. */
public final class PlacementReport {
    private static final int MAX_NAMED_PARTITIONS = 10;
    private static final int MAX_KEY_CHARS = 40;

    /** A sentence's arguments are the records, the partitions and the reason of a doubt. */
    enum Outcome {
        DELETED(false, "tombstone", "Sent %s to where the key had a value: %s"), //
        MOVED(false, "record", "Sent %s to where the key is, and not by its hash: %s"), //
        REPEATED(false, "record", "Sent %s to each of several partitions that have the key: %s"), //
        ABSENT(true, "tombstone",
                "Nothing was deleted by %s: no partition had a value with exactly that key"), //
        MISSED(true, "tombstone",
                "The key is not deleted by %s: it has a value outside the partition that was named, in %s"), //
        MAYBE_MISSED(true, "tombstone",
                "The key may not be deleted by %1$s, since not all partitions could be searched for it: %3$s"), //
        MAYBE_STALE(true, "record",
                "An older value may remain beside %1$s, since not all partitions could be searched for it: %3$s");

        private final boolean isWarning;
        private final String noun;
        private final String sentence;

        Outcome(boolean isWarning, String noun, String sentence) {
            this.isWarning = isWarning;
            this.noun = noun;
            this.sentence = sentence;
        }
    }

    /** The records of one outcome. */
    private static final class OutcomeCount {
        final String firstKey;
        final SortedSet<Integer> partitions = new TreeSet<>();
        long records;

        OutcomeCount(byte[] firstKey) {
            String text = new String(firstKey, StandardCharsets.UTF_8);
            this.firstKey = Printable.of(
                    ReadableText.matches(text) ? text : HexFormat.ofDelimiter(" ").formatHex(firstKey),
                    MAX_KEY_CHARS);
        }
    }

    private final Map<Outcome, OutcomeCount> counts = new EnumMap<>(Outcome.class);
    private String reason = "";
    private boolean isWorthRepeating;

    void add(Outcome outcome, byte[] key, List<Integer> partitions) {
        OutcomeCount count = counts.computeIfAbsent(outcome, _ -> new OutcomeCount(key));
        count.records++;
        count.partitions.addAll(partitions);
    }

    void add(ProducerRecord<byte[], byte[]> record, Doubt doubt) {
        add(record.value() == null ? Outcome.MAYBE_MISSED : Outcome.MAYBE_STALE, record.key(), List.of());
        reason = reason.isEmpty() ? doubt.reason() : reason;
        isWorthRepeating |= doubt.isTemporary() && record.value() == null && record.partition() == null;
    }

    /** The sentences about records that have reached their keys. */
    public List<String> notes() {
        return sentences(false);
    }

    /** The sentences about records that have not reached their keys, or may not have. */
    public List<String> warnings() {
        return sentences(true);
    }

    /** Whether a tombstone may have missed a key that another search, or a longer one, can find. */
    public boolean isWorthRepeating() {
        return isWorthRepeating;
    }

    private List<String> sentences(boolean ofWarnings) {
        return counts.entrySet().stream().filter(each -> each.getKey().isWarning == ofWarnings)
                .map(each -> sentence(each.getKey(), each.getValue())).toList();
    }

    private String sentence(Outcome outcome, OutcomeCount count) {
        String records = count.records == 1 ? "the %s for '%s'".formatted(outcome.noun, count.firstKey)
                : "%s (the first for '%s')".formatted(ConsoleText.count(count.records, outcome.noun),
                        count.firstKey);
        String partitions = count.partitions.size() > MAX_NAMED_PARTITIONS
                ? ConsoleText.count(count.partitions.size(), "partition")
                : Wording.named("partition", count.partitions);
        return ConsoleText.sanitize(outcome.sentence.formatted(records, partitions, reason));
    }
}
