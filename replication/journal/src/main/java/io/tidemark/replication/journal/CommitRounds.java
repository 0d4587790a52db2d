package io.tidemark.replication.journal;

import io.tidemark.common.disk.DiskThreads;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.IoAction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Carries out the synced commits of a directory. A round takes those that have arrived during the one before, and stores
 * them with one write of the journal. That is the fastest way, but it writes each byte twice. So once a backlog shows that
 * the disk is saturated, large commits are synced in their segments instead, on other threads. Only their last incomplete
 * blocks go into the journal then.
 *
 * <p>Rounds run on one thread; {@link #add} is safe on any. Each log has at most one commit in here.
 */
final class CommitRounds {
    /** A commit that the journal may take, and that completes when its last part has. */
    private final class JournaledCommit {
        private final PendingCommit commit;
        private final JournaledFile file;
        private final long bytes;
        private final AtomicInteger parts = new AtomicInteger(1);
        /** The bytes from here on go into the journal. */
        private long from;

        JournaledCommit(PendingCommit commit, JournaledFile file) {
            this.commit = commit;
            this.file = file;
            from = file.durableSize();
            bytes = commit.size() - from;
            backlogBytes.addAndGet(bytes);
        }

        long journalBytes() {
            return commit.size() - from;
        }

        void syncBlocksInPlace() {
            from = TailLimits.floorToBlock(commit.size());
            inPlace(() -> commit.log().syncBlocks(commit));
        }

        void syncAllInPlace() {
            from = commit.size();
            inPlace(() -> commit.log().storeInPlace(commit));
        }

        private void inPlace(IoAction work) {
            parts.incrementAndGet();
            writer.onCommitThread(() -> {
                writer.runForCommit(true, work);
                partDone();
            });
        }

        void partDone() {
            if (parts.decrementAndGet() > 0)
                return;
            backlogBytes.addAndGet(-bytes);
            file.setDurableSize(commit.size());
            commit.log().writePieceIfDue(commit.file());
            commit.log().complete(commit);
        }
    }

    private final DirectoryWriter writer;
    private final Journal journal;
    private final TailLimits limits;
    private final Clock clock;
    private final DiskThreads threads;
    private final Executor thread;
    private final Runnable round = this::run;
    private final Queue<LogTail> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isRunning = new AtomicBoolean();
    /** The bytes of the commits that were taken and have not completed. */
    private final AtomicLong backlogBytes = new AtomicLong();
    private final Deque<JournaledCommit> taken = new ArrayDeque<>();
    private final List<JournaledCommit> inFrame = new ArrayList<>();

    CommitRounds(String name, DirectoryWriter writer, Journal journal, Clock clock, DiskThreads threads) {
        this.writer = writer;
        this.journal = journal;
        this.limits = writer.limits();
        this.clock = clock;
        this.threads = threads;
        thread = threads.pool(name + "-journal", 1, 1);
    }

    void add(LogTail log) {
        waiting.add(log);
        start();
    }

    /** Has a round run, also without commits. */
    void start() {
        if (!isRunning.get() && isRunning.compareAndSet(false, true))
            thread.execute(round);
    }

    private void run() {
        long startNanos = clock.monotonicNanos();
        journal.retireExpired();
        for (LogTail log = waiting.poll(); log != null; log = waiting.poll())
            take(log);
        taken.forEach(this::chooseWay);
        while (!taken.isEmpty())
            writeFrame();
        // A writer that waits for each of its commits leaves the queue empty, and so is never delayed.
        long earlyNanos = startNanos + limits.minRoundNanos() - clock.monotonicNanos();
        if (earlyNanos > 0 && !waiting.isEmpty())
            threads.pause(earlyNanos);
        isRunning.set(false);
        if (!waiting.isEmpty())
            start();
    }

    private void take(LogTail log) {
        PendingCommit commit = log.takeCommit();
        if (commit == null)
            return;
        JournaledFile file = log.journalableAs(commit);
        if (file == null)
            writer.onCommitThread(() -> log.commitInPlace(commit));
        else
            taken.add(new JournaledCommit(commit, file));
    }

    private void chooseWay(JournaledCommit commit) {
        boolean isSaturated = backlogBytes.get() > limits.backlogBytes();
        if (commit.bytes > journal.maxEntryBytes() || (isSaturated && commit.bytes >= limits.inPlaceBytes()))
            commit.syncBlocksInPlace();
    }

    /** Takes as many commits as fit into a frame. Without room in the journal, it hands the first one to its segment. */
    private void writeFrame() {
        JournaledCommit first = taken.element();
        if (first.journalBytes() == 0 || !journal.beginFrame(first.journalBytes())) {
            if (first.journalBytes() > 0)
                first.syncAllInPlace();
            taken.remove().partDone();
            return;
        }
        do {
            JournaledCommit next = taken.remove();
            inFrame.add(next);
            writer.tryRun(() -> journal.add(next.file, next.commit.file(), next.from, next.commit.size()));
        } while (!taken.isEmpty() && journal.fits(taken.element().journalBytes()));
        writer.runForCommit(true, journal::writeFrame);
        inFrame.forEach(JournaledCommit::partDone);
        inFrame.clear();
    }
}
