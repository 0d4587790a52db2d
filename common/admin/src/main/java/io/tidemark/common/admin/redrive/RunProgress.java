package io.tidemark.common.admin.redrive;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * What is handled in a partition while a run reads it, from its beginning to its end. As long as there is room for them,
 * the offsets of all handled letters are committed. When there is none, the run commits its filter and how far it has
 * come ({@link RedrivePass}), and forgets the offsets up to there. So neither the memory nor what is committed grows with
 * the number of letters. Owned by one thread.
 */
final class RunProgress {
    /** The share of the metadata that offsets may take; later runs need the rest for their filters. */
    private static final int SHARE_OF_OFFSETS = 2;

    /** The most letters that were refused and still can be left out of a pass. */
    private static final int MAX_REFUSED = 1_000;

    private final TopicPartition partition;
    private final int maxMetadata;
    private final HandledOffsets before;
    private final List<RedrivePass> earlier;

    /** What the run wants; its end is that of the run. */
    private final RedrivePass wanted;
    private HandledOffsets handled;

    /** The wanted letters that are read and not handled yet. */
    private final NavigableSet<Long> pending = new TreeSet<>();
    private final NavigableSet<Long> refused = new TreeSet<>();
    private long readTo;
    private boolean isFolded;

    /** @param maxMetadata the most characters that can be stored beside an offset */
    RunProgress(TopicPartition partition, HandledLetters known, RedrivePass wanted, int maxMetadata) {
        this.partition = partition;
        this.maxMetadata = maxMetadata;
        this.wanted = wanted;
        before = known.offsets();
        earlier = known.passes();
        handled = new HandledOffsets(before);
        readTo = wanted.from();
    }

    TopicPartition partition() {
        return partition;
    }

    /** Returns the first offset from the given one on that is not handled, as far as offsets tell. */
    long firstOpen(long offset) {
        return handled.firstOpen(offset);
    }

    // ---- what earlier runs have handled by their filters

    boolean isHandled(DeadLetter letter) {
        return earlier.stream().anyMatch(each -> each.filter().key() == null && each.mayHave(letter));
    }

    boolean isHandled(RestoredRecord restored) {
        return earlier.stream().anyMatch(
                each -> each.mayHave(restored.letter()) && each.filter().matchesKey(restored.record().key()));
    }

    /** Whether an earlier run has reported a letter at this offset if it can never be sent. */
    boolean isReported(long offset) {
        return earlier.stream().anyMatch(each -> each.contains(offset));
    }

    // ---- changes

    /**
     * Called when the letters before an offset are read.
     *
     * @param letters those that are wanted
     */
    void read(Collection<DeadLetter> letters, long to) {
        letters.forEach(each -> pending.add(each.place().offset()));
        readTo = to;
    }

    /** Adds the offsets from one up to another, which is exclusive. */
    void add(long from, long to) {
        handled.add(from, to);
    }

    void handled(DeadLetter letter) {
        long offset = letter.place().offset();
        pending.remove(offset);
        handled.add(offset, offset + 1);
    }

    /** Called for a letter whose record turns out to have another key. */
    void notWanted(DeadLetter letter) {
        pending.remove(letter.place().offset());
    }

    /** Called for a letter that was to be sent, and stays for a later run. */
    void refused(DeadLetter letter) {
        pending.remove(letter.place().offset());
        if (refused.size() <= MAX_REFUSED)
            refused.add(letter.place().offset());
    }

    // ---- what is committed

    /**
     * What is handled once some more letters are.
     *
     * @param offsets those that are handled, from the end of the run's pass on
     */
    record Next(OffsetAndMetadata toCommit, HandledOffsets offsets, boolean isFolded) {}

    /** Returns the progress once some more letters are handled; empty if there is no room for it. */
    Optional<Next> with(List<DeadLetter> more) {
        HandledOffsets all = new HandledOffsets(handled);
        more.forEach(each -> all.add(each.place().offset(), each.place().offset() + 1));
        Next exact = new Next(new HandledLetters(all, earlier).toCommit(), all, false);
        if (!isFolded && length(exact) <= maxMetadata / SHARE_OF_OFFSETS)
            return Optional.of(exact);
        if (refused.size() <= MAX_REFUSED) {
            Next folded = folded(all, more);
            if (length(folded) <= maxMetadata)
                return Optional.of(folded);
        }
        return isFolded || length(exact) > maxMetadata ? Optional.empty() : Optional.of(exact);
    }

    private static int length(Next next) {
        return next.toCommit().metadata().length();
    }

    private Next folded(HandledOffsets all, List<DeadLetter> more) {
        NavigableSet<Long> open = new TreeSet<>(pending);
        more.forEach(each -> open.remove(each.place().offset()));
        long end = open.isEmpty() ? readTo : open.first();
        HandledOffsets rest = new HandledOffsets(before);
        rest.addFrom(end, all);
        return new Next(new HandledLetters(rest, passes(end)).toCommit(), rest, true);
    }

    /** Called when such a progress is committed. */
    void committed(Next next, List<DeadLetter> more) {
        more.forEach(each -> pending.remove(each.place().offset()));
        handled = next.offsets();
        isFolded = next.isFolded();
    }

    /** Returns all passes with those of this run up to an offset, between the letters that were refused. */
    private List<RedrivePass> passes(long end) {
        List<RedrivePass> own = new ArrayList<>();
        long from = wanted.from();
        for (long each : refused.headSet(end)) {
            own.add(new RedrivePass(from, each, wanted.filter(), wanted.origins()));
            from = each + 1;
        }
        own.add(new RedrivePass(from, end, wanted.filter(), wanted.origins()));
        own.removeIf(each -> each.from() >= each.to());
        List<RedrivePass> all = new ArrayList<>(earlier);
        all.removeIf(known -> own.stream().anyMatch(each -> each.covers(known)));
        all.addAll(own);
        return all;
    }
}
