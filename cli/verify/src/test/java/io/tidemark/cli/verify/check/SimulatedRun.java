package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.check.FaultlessLog.OpenTransaction;
import io.tidemark.cli.verify.check.FaultlessLog.Read;
import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.ReadRecordValue;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Random clients of a server that keeps all promises but one. The clients do what real ones do: they have several
 * requests on their way, get no response, send again, abort, die, and lose partitions without noticing it.
 */
final class SimulatedRun {
    private static final int PARTITIONS = 3;
    private static final int STEPS = 1_500;

    /** A promise is broken before this step, so that clients go on afterwards. */
    private static final int LAST_BREAK = 1_000;
    private static final int MAX_POLLED = 8;

    /** A client that takes its next step. */
    private interface Actor {
        void step();
    }

    private final MadeUpHistory history;
    private final SplittableRandom random;
    private final @Nullable BrokenPromise promise;
    private final List<FaultlessLog> log = new ArrayList<>();
    private final SimulatedGroup group;
    private int steps;
    private boolean isBroken;

    /** @param promise what the server does wrong, or null */
    SimulatedRun(MadeUpHistory history, long seed, @Nullable BrokenPromise promise) {
        this.history = history;
        this.random = new SplittableRandom(seed);
        this.promise = promise;
        for (int i = 0; i < PARTITIONS; i++)
            log.add(new FaultlessLog());
        group = new SimulatedGroup(history, this, PARTITIONS);
    }

    /** Runs all clients, and reads everything in the end. Returns whether the promise was broken. */
    boolean run() {
        List<Processor> processors = List.of(new Processor(), new Processor(), new Processor());
        List<Actor> actors = new ArrayList<>(processors);
        actors.addAll(List.of(new Producer(true), new Producer(true), new Producer(false), new Reader(true),
                new Reader(false), group::step));
        for (; steps < STEPS; steps++)
            actors.get(random.nextInt(actors.size())).step();
        processors.forEach(Processor::die);
        HistoryClient reader = history.reader();
        for (int i = 0; i < PARTITIONS; i++) {
            Read all = log.get(i).read(0, Integer.MAX_VALUE, true);
            history.ok(reader, OperationKind.FINAL_READ, new Polled(MadeUpHistory.TOPIC, i, all.records()));
        }
        return isBroken;
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    int oneOf(int count) {
        return random.nextInt(count);
    }

    FaultlessLog log(int partition) {
        return log.get(partition);
    }

    /** Returns whether the server breaks this promise now. It does so once, at an opportunity that the seed chooses. */
    boolean breaks(BrokenPromise candidate) {
        if (promise != candidate || isBroken || steps > LAST_BREAK || !chance(10))
            return false;
        isBroken = true;
        return true;
    }

    /** Sends single records. Each is written and confirmed in steps of their own, or never. */
    private final class Producer implements Actor {
        private record Sending(long operation, Sent sent) {
            boolean isWritten() {
                return sent.offset() >= 0;
            }
        }

        private final boolean isIdempotent;
        private final Deque<Sending> sending = new ArrayDeque<>();
        private HistoryClient client;
        private int count;

        Producer(boolean isIdempotent) {
            this.isIdempotent = isIdempotent;
            client = history.client(isIdempotent, -1, false, "");
        }

        @Override
        public void step() {
            Sending oldest = sending.peek();
            if (oldest == null || (sending.size() < 5 && chance(50)))
                begin();
            else if (oldest.isWritten())
                confirm(sending.remove());
            else if (promise == null && chance(3))
                giveUp();
            else
                write(sending.remove());
        }

        private void begin() {
            Sent sent = MadeUpHistory.sent(client, count++, random.nextInt(PARTITIONS), -1);
            sending.add(new Sending(history.begin(client, OperationKind.SEND, sent), sent));
        }

        private void write(Sending oldest) {
            Sending next = sending.peek();
            if (isIdempotent && next != null && next.sent.partition() == oldest.sent.partition()
                    && breaks(BrokenPromise.SWAPPED)) {
                sending.remove();
                Sending first = written(next);
                sending.addFirst(written(oldest));
                sending.addFirst(first);
            } else if (!isIdempotent && chance(10)) {
                sending.addLast(oldest); // A retry arrives after the records behind it.
            } else {
                if (isIdempotent ? breaks(BrokenPromise.WRITTEN_TWICE) : chance(10))
                    written(oldest);
                Sending written = written(oldest);
                if (isIdempotent && breaks(BrokenPromise.LOST_RECORD))
                    log.get(oldest.sent.partition()).erase(written.sent.offset());
                sending.addFirst(written);
            }
        }

        private Sending written(Sending record) {
            Sent sent = record.sent;
            long offset = log.get(sent.partition()).append(sent.value(), null);
            return new Sending(record.operation,
                    new Sent(sent.topic(), sent.partition(), sent.value(), offset));
        }

        private void confirm(Sending written) {
            boolean hasResponse = promise != null || !chance(5);
            Sent known = hasResponse ? written.sent
                    : new Sent(MadeUpHistory.TOPIC, written.sent.partition(), written.sent.value(), -1);
            history.end(written.operation, hasResponse ? OperationResult.OK : OperationResult.UNKNOWN, known);
        }

        /** Ends with what is on its way, of which any may be written, and restarts. */
        private void giveUp() {
            for (Sending each : sending) {
                boolean hasFailed = !each.isWritten() && chance(30);
                if (!hasFailed && !each.isWritten() && chance(50))
                    written(each);
                if (!chance(20))
                    history.end(each.operation, hasFailed ? OperationResult.FAILED : OperationResult.UNKNOWN,
                            MadeUpHistory.sent(client, (int) each.sent.value(), each.sent.partition(), -1));
            }
            sending.clear();
            client = history.client(isIdempotent, -1, false, "");
            count = 0;
        }
    }

    /** Runs transactions that send, read as a member of the group, and commit its offsets. */
    private final class Processor implements Actor {
        private static final int MAX_SENDS = 4;

        private final HistoryClient client = history.processor();
        private final List<OperationStep> done = new ArrayList<>();
        private OpenTransaction transaction = new OpenTransaction();
        private long operation;
        private int count;

        Processor() {
            history.ok(client, OperationKind.SUBSCRIBE);
            group.join(client);
        }

        @Override
        public void step() {
            if (done.isEmpty())
                begin();
            if (done.size() < MAX_SENDS && (done.isEmpty() || chance(70)))
                send();
            else
                end();
        }

        /** Names all records that the transaction may send, since it may die. */
        private void begin() {
            OperationStep[] planned = new OperationStep[MAX_SENDS];
            for (int i = 0; i < MAX_SENDS; i++)
                planned[i] = MadeUpHistory.sent(client, count + i, (count + i) % PARTITIONS, -1);
            operation = history.begin(client, OperationKind.TRANSACTION, planned);
        }

        private void send() {
            int partition = count % PARTITIONS;
            long value = MadeUpHistory.value(client, count++);
            done.add(new Sent(MadeUpHistory.TOPIC, partition, value,
                    log.get(partition).append(value, transaction)));
        }

        private void end() {
            boolean hasResult = (promise != null && promise != BrokenPromise.TORN) || !chance(15);
            List<Polled> polled = chance(50) ? group.poll(client) : List.of();
            boolean isCommitted = !chance(20) && group.commits(client, polled, hasResult);
            if (isCommitted && !hasResult && done.size() > 1 && breaks(BrokenPromise.TORN)) {
                Sent torn = (Sent) done.getFirst();
                log.get(torn.partition()).abort(torn.offset());
            }
            transaction.end(isCommitted, log);
            done.addAll(polled);
            done.addAll(SimulatedGroup.positionsAfter(polled));
            OperationResult result = isCommitted ? OperationResult.OK : OperationResult.FAILED;
            history.end(operation, hasResult ? result : OperationResult.UNKNOWN,
                    done.toArray(OperationStep[]::new));
            if (!isCommitted || !hasResult)
                group.rewind(client, polled);
            done.clear();
            transaction = new OpenTransaction();
        }

        /** Ends without a word. The server aborts the transaction later. */
        void die() {
            if (!done.isEmpty())
                transaction.end(false, log);
        }
    }

    /** Reads partitions of its own choice, and sometimes chooses other positions. */
    private final class Reader implements Actor {
        private final HistoryClient client;
        private final long[] positions = new long[PARTITIONS];

        Reader(boolean isReadCommitted) {
            client = isReadCommitted ? history.reader() : history.uncommittedReader();
        }

        @Override
        public void step() {
            if (chance(3)) {
                assign();
                return;
            }
            int partition = random.nextInt(PARTITIONS);
            Read read = log.get(partition).read(positions[partition], 1 + random.nextInt(MAX_POLLED),
                    client.isReadCommitted());
            List<ReadRecordValue> records = new ArrayList<>(read.records());
            if (records.size() > 2)
                damage(partition, records);
            history.poll(client, new Polled(MadeUpHistory.TOPIC, partition, records));
            positions[partition] = read.next();
        }

        private void assign() {
            OperationStep[] chosen = new OperationStep[PARTITIONS];
            for (int i = 0; i < PARTITIONS; i++) {
                positions[i] = random.nextLong(log.get(i).end() + 1);
                chosen[i] = MadeUpHistory.position(i, positions[i]);
            }
            history.ok(client, OperationKind.ASSIGN, chosen);
        }

        private void damage(int partition, List<ReadRecordValue> records) {
            long position = positions[partition];
            ReadRecordValue next = log.get(partition).read(position, 1, false).records().getFirst();
            if (client.isReadCommitted() && breaks(BrokenPromise.SKIPPED)) {
                records.remove(1);
            } else if (breaks(BrokenPromise.GARBLED)) {
                records.set(1, new ReadRecordValue(records.get(1).offset(), -1));
            } else if (next.offset() < records.getFirst().offset() && breaks(BrokenPromise.ABORTED_READ)) {
                records.addFirst(next);
            } else if (position > 0) {
                List<ReadRecordValue> before = log.get(partition)
                        .read(position - 1, 1, client.isReadCommitted())
                        .records();
                if (before.getFirst().offset() < position && breaks(BrokenPromise.READ_AGAIN))
                    records.addFirst(before.getFirst());
            }
        }
    }
}
