package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ShellWord;
import io.tidemark.common.id.RedriveGroup;
import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads dead letters, one partition after the other, and sends the records of those that are wanted. Letters that can
 * never be sent, such as those of another group, count as handled. Letters that the filters leave out, or whose topic is
 * missing, stay for a later run. Owned by one thread, except {@link #stop}.
 */
public final class RedriveLoop {
    /** Half of the default of {@code max.message.bytes}. */
    static final int LARGE_VALUE_BYTES = 512 << 10;

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration STALLED = Duration.ofSeconds(30);

    /** Handled letters are read again, rather than jumped over, if they are fewer than this. */
    private static final long MIN_JUMP = 5_000;

    /** The most records that are remembered to recognize a second letter for one of them. */
    private static final int MAX_ORIGINS = 50_000;

    /** The dead letters of a partition that a run reads; the end is exclusive. */
    record LetterRange(TopicPartition partition, long from, long end, HandledLetters handled) {}

    /** What the loop needs of the cluster. */
    record Services(Consumer<byte[], byte[]> letters, OriginalRecords originals, OriginTopics topics,
            LetterSender sender, Clock clock) {}

    /**
     * Which dead letters to send: those of a group that pass a filter, and how many.
     *
     * @param mayAppend whether a record that cannot go to the group alone is appended to its topic
     */
    public record Wanted(String group, LetterFilter filter, long max, boolean mayAppend) {}

    private final Services services;
    private final Wanted wanted;
    private final int maxMetadata;
    private final RedriveReport report;
    private final SequencedSet<RecordPlace> origins = new LinkedHashSet<>();
    private volatile boolean isStopped;

    /**
     * Creates the loop.
     *
     * @param maxMetadata the most characters of progress that can be stored beside an offset
     */
    RedriveLoop(Services services, Wanted wanted, int maxMetadata, RedriveReport report) {
        this.services = services;
        this.wanted = wanted;
        this.maxMetadata = maxMetadata;
        this.report = report;
    }

    /** Ends the loop after the current transaction. Safe on any thread. */
    void stop() {
        isStopped = true;
    }

    static CommandException stalled(TopicPartition partition, Duration time) {
        return new CommandException("Received no records from " + partition + " for " + time.toSeconds()
                + " s; 'tidemark topics describe' shows whether it has a leader");
    }

    void run(List<LetterRange> ranges) throws CommandException {
        for (LetterRange each : ranges) {
            if (!isOver())
                run(each);
        }
    }

    private boolean isOver() {
        return isStopped || report.sent() >= wanted.max();
    }

    private void run(LetterRange range) throws CommandException {
        Consumer<byte[], byte[]> consumer = services.letters();
        TopicPartition partition = range.partition();
        consumer.assign(List.of(partition));
        long position = range.handled().offsets().firstOpen(range.from());
        RunProgress progress = new RunProgress(partition, range.handled(),
                new RedrivePass(position, position, wanted.filter(), services.topics()), maxMetadata);
        consumer.seek(partition, position);
        long lastProgressNanos = services.clock().monotonicNanos();
        while (position < range.end() && !isOver()) {
            List<ConsumerRecord<byte[], byte[]>> records = consumer.poll(POLL).records(partition);
            long next = consumer.position(partition);
            if (next > position) {
                long end = Math.min(next, range.end());
                handle(progress, position, end, records);
                report.read(records.size());
                position = progress.firstOpen(end);
                if (position - next >= MIN_JUMP)
                    consumer.seek(partition, position);
                else
                    position = next;
                lastProgressNanos = services.clock().monotonicNanos();
            } else if (services.clock().monotonicNanos() - lastProgressNanos > STALLED.toNanos()) {
                throw stalled(partition, STALLED);
            }
        }
        // Also if nothing was sent: a cluster forgets offsets that nobody commits for some days.
        Optional<RunProgress.Next> unchanged = progress.with(List.of());
        if (unchanged.isPresent())
            services.sender().send(List.of(), partition, unchanged.get().toCommit());
    }

    /**
     * Handles the records between two offsets. Offsets without a record, such as those of transaction markers, count as
     * handled.
     */
    private void handle(RunProgress progress, long from, long to,
            List<ConsumerRecord<byte[], byte[]>> records)
            throws CommandException {
        List<DeadLetter> letters = new ArrayList<>();
        Set<Long> open = new TreeSet<>();
        for (ConsumerRecord<byte[], byte[]> each : records) {
            if (each.offset() < to && progress.firstOpen(each.offset()) == each.offset())
                examine(progress, each, open).ifPresent(letters::add);
        }
        long position = from;
        for (long each : open) {
            progress.add(position, each);
            position = each + 1;
        }
        progress.add(position, to);
        progress.read(letters, to);
        sendAll(progress, letters);
    }

    /**
     * Returns a letter that is wanted.
     *
     * @param open gets the offset if the letter is not handled yet
     */
    private Optional<DeadLetter> examine(RunProgress progress, ConsumerRecord<byte[], byte[]> record,
            Set<Long> open) {
        DeadLetter letter;
        try {
            letter = DeadLetter.parse(record);
        } catch (MalformedLetter e) {
            if (!progress.isReported(record.offset()))
                report.skipped(record, null, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
        if (!letter.group().equals(wanted.group()) || progress.isHandled(letter))
            return Optional.empty();
        open.add(record.offset());
        if (!wanted.filter().matches(letter))
            return Optional.empty();
        String problem = services.topics().problem(letter.origin().partition());
        if (problem == null)
            return isRepeated(letter, open) ? Optional.empty() : Optional.of(letter);
        report.skipped(record, letter, problem);
        return Optional.empty();
    }

    /** Whether this run has had a letter for the same record: a broker repeats one whose acknowledgement was lost. */
    private boolean isRepeated(DeadLetter letter, Set<Long> open) {
        if (origins.add(letter.origin())) {
            if (origins.size() > MAX_ORIGINS)
                origins.removeFirst();
            return false;
        }
        open.remove(letter.place().offset());
        return true;
    }

    /** Sends the records of letters up to the maximum, in as many transactions as memory requires. */
    private void sendAll(RunProgress progress, List<DeadLetter> letters) throws CommandException {
        List<DeadLetter> open = letters;
        while (!open.isEmpty() && !isOver()) {
            // With a filter for keys it is unknown how many of them will be sent.
            List<DeadLetter> next = wanted.filter().key() == null ? first(open, wanted.max() - report.sent())
                    : open;
            Map<RecordPlace, Optional<ConsumerRecord<byte[], byte[]>>> originals = services.originals()
                    .read(next.stream().map(DeadLetter::origin).toList());
            List<RestoredRecord> restored = new ArrayList<>();
            List<DeadLetter> later = new ArrayList<>();
            for (DeadLetter each : next) {
                Optional<ConsumerRecord<byte[], byte[]>> original = originals.get(each.origin());
                if (original == null)
                    later.add(each);
                else
                    restore(progress, each, original).ifPresent(restored::add);
            }
            later.addAll(open.subList(next.size(), open.size()));
            send(progress, first(restored, wanted.max() - report.sent()));
            open = later;
        }
    }

    private static <T> List<T> first(List<T> all, long count) {
        return all.subList(0, (int) Math.min(all.size(), count));
    }

    private Optional<RestoredRecord> restore(RunProgress progress, DeadLetter letter,
            Optional<ConsumerRecord<byte[], byte[]>> original) {
        RestoredRecord restored;
        try {
            restored = RestoredRecord.of(letter, original);
        } catch (MalformedLetter e) {
            progress.handled(letter);
            if (!progress.isReported(letter.place().offset()))
                report.skipped(letter.record(), letter, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
        if (progress.isHandled(restored))
            progress.handled(letter);
        else if (wanted.filter().matchesKey(restored.record().key()))
            return Optional.of(restored);
        else
            progress.notWanted(letter);
        return Optional.empty();
    }

    /** A large record goes alone. It may need a second attempt, and readers of uncommitted records see an aborted one. */
    private void send(RunProgress progress, List<RestoredRecord> records) throws CommandException {
        int from = 0;
        for (int i = 0; i < records.size(); i++) {
            byte[] value = records.get(i).record().value();
            if (value != null && value.length >= LARGE_VALUE_BYTES) {
                sendTogether(progress, records.subList(from, i));
                sendTogether(progress, records.subList(i, i + 1));
                from = i + 1;
            }
        }
        sendTogether(progress, records.subList(from, records.size()));
    }

    /** Sends records in one transaction; those that are refused are left out, and the others sent again. */
    private void sendTogether(RunProgress progress, List<RestoredRecord> records) throws CommandException {
        List<RestoredRecord> accepted = new ArrayList<>(records);
        while (!accepted.isEmpty()) {
            List<DeadLetter> letters = accepted.stream().map(RestoredRecord::letter).toList();
            RunProgress.Next next = progress.with(letters).orElseThrow(() -> noRoom(progress.partition()));
            Map<RestoredRecord, String> refused = services.sender().send(accepted, progress.partition(),
                    next.toCommit());
            if (refused.isEmpty()) {
                progress.committed(next, letters);
                report.sent(accepted);
                return;
            }
            refused.forEach((record, reason) -> {
                progress.refused(record.letter());
                report.skipped(record.letter().record(), record.letter(), reason);
            });
            accepted.removeAll(refused.keySet());
        }
    }

    private CommandException noRoom(TopicPartition partition) {
        String progress = RedriveGroup.of(wanted.group());
        return new CommandException("It ends here: there is no room to remember which dead letters of "
                + partition
                + " are sent, after runs with many different filters, or with many records that were"
                + " skipped. Send the others without a filter; or give them up with 'tidemark groups reset "
                + ShellWord.of(progress) + " --topic " + partition.topic() + ":" + partition.partition()
                + " --to OFFSET'; or raise " + OffsetStorage.MAX_METADATA + " of the brokers");
    }
}
