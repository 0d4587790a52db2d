package io.tidemark.sim;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Injects faults into a simulated disk, as set by a test or drawn from a seed. Safe on any thread. Operations are
 * counted from 1 since the disk was created, across crashes, and only those that change something ({@link
 * DiskOperation#isCounted}).
 */
public final class DiskFaults {
    /** The result of an operation. */
    enum Verdict {
        PASS,
        FAIL,
        CRASH_PROCESS,
        CRASH_POWER
    }

    private record SingleFault(DiskOperation operation, Path under) {}

    private static final long NEVER = -1;

    private final SeededRandomness randomness;
    private final List<SingleFault> singleFaults = new ArrayList<>();
    private final Set<Path> failing = new HashSet<>();
    private final Map<Path, Long> capacities = new HashMap<>();
    private long operations;
    private long crashAt = NEVER;
    private CrashKind crashKind = CrashKind.PROCESS;
    private long failAt = NEVER;
    private int failOneIn;

    DiskFaults(SeededRandomness randomness) {
        this.randomness = randomness;
    }

    /**
     * Crashes in the operation with this number: a write is cut at any byte, any other operation takes effect or not. A
     * restart cancels the crash.
     */
    public synchronized void crashAt(long operation, CrashKind kind) {
        crashAt = operation;
        crashKind = kind;
    }

    /** Crashes in the n-th operation from now; 1 is the next. */
    public synchronized void crashInNext(long n, CrashKind kind) {
        crashAt(operations + n, kind);
    }

    /** Fails the operation with this number with EIO; a write takes partial effect. */
    public synchronized void failAt(long operation) {
        failAt = operation;
    }

    /** Fails the next operation of this kind on the path or below it with EIO; a write takes partial effect. */
    public synchronized void failNext(DiskOperation operation, Path under) {
        singleFaults.add(new SingleFault(operation, SimulatedNamespace.absolute(under)));
    }

    /** Fails every operation on the path and below it with EIO until {@link #heal}, like a dead disk. */
    public synchronized void failUnder(Path under) {
        failing.add(SimulatedNamespace.absolute(under));
    }

    /** Fails one operation in {@code n} with EIO, reads included, drawn from the disk's seed; 0 fails none. */
    public synchronized void failOneIn(int n) {
        failOneIn = n;
    }

    /** Simulates a file system with {@code capacity} bytes at the directory; the innermost one applies. */
    public synchronized void limitBytes(Path directory, long capacity) {
        capacities.put(SimulatedNamespace.absolute(directory), capacity);
    }

    /** Cancels all faults except the capacities. */
    public synchronized void heal() {
        singleFaults.clear();
        failing.clear();
        failAt = NEVER;
        failOneIn = 0;
        disarmCrash();
    }

    synchronized void disarmCrash() {
        crashAt = NEVER;
    }

    synchronized long operations() {
        return operations;
    }

    /** The directory whose capacity applies to a path; the root if there is none. */
    synchronized Path limitedDirectory(Path path) {
        if (capacities.isEmpty())
            return SimulatedNamespace.ROOT;
        Path directory = SimulatedNamespace.absolute(path);
        for (Path up = directory.getParent(); !capacities.containsKey(directory)
                && up != null; up = up.getParent()) {
            directory = up;
        }
        return directory;
    }

    /** The capacity in bytes of a directory that {@link #limitedDirectory} returned. */
    synchronized long capacity(Path limitedDirectory) {
        return capacities.getOrDefault(limitedDirectory, Long.MAX_VALUE);
    }

    synchronized Verdict judge(DiskOperation operation, Path path) {
        if (operation.isCounted()) {
            operations++;
            if (operations == crashAt)
                return crashKind == CrashKind.POWER ? Verdict.CRASH_POWER : Verdict.CRASH_PROCESS;
            if (operations == failAt)
                return Verdict.FAIL;
        }
        return fails(operation, SimulatedNamespace.absolute(path)) ? Verdict.FAIL : Verdict.PASS;
    }

    private boolean fails(DiskOperation operation, Path path) {
        if (failOneIn > 0 && randomness.oneIn(failOneIn))
            return true;
        for (Path dead : failing) {
            if (path.startsWith(dead))
                return true;
        }
        for (Iterator<SingleFault> armed = singleFaults.iterator(); armed.hasNext();) {
            SingleFault next = armed.next();
            if (next.operation == operation && path.startsWith(next.under)) {
                armed.remove();
                return true;
            }
        }
        return false;
    }
}
