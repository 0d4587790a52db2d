package io.tidemark.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the project's rules that no compiler checks, in all sources. */
class TidyTest {
    private static final String PORT = "common/system/";
    private static final String SIMULATED = "a simulation cannot replay it; ask the port";

    /** Calls that the product may only make in the listed places. */
    private static final List<Ban> BANS = List.of( //
            new Ban("wall clock", SIMULATED,
                    Set.of("System.currentTimeMillis", "Instant.now", "LocalDateTime.now",
                            "LocalDate.now", "ZonedDateTime.now", "OffsetDateTime.now", "Clock.systemUTC",
                            "Clock.systemDefaultZone"),
                    Set.of("Date"), Map.of(PORT + "SystemClock", "it is the port")),
            new Ban("monotonic clock", SIMULATED, Set.of("System.nanoTime"), Set.of(),
                    Map.of(PORT + "SystemClock", "it is the port", "deploy/junit/BoundedWait",
                            "it runs in an application's tests, without the ports")),
            new Ban("randomness", SIMULATED, Set.of("Math.random", "ThreadLocalRandom.*", "UUID.randomUUID",
                    "Uuid.randomUuid", "RandomGenerator.*"),
                    Set.of("Random", "SecureRandom", "SplittableRandom"),
                    Map.of(PORT + "SystemRandomness", "it is the port", "deploy/storage/KafkaStorage",
                            "Kafka's own ids never begin with a dash, so that they can follow an option",
                            "cli/kafka/perf/PerfRecordOptions",
                            "a seed gives the records that it gives in Kafka's tool")),
            new Ban("sleeping", "a shard never blocks, and a simulation does not wait; schedule a task",
                    Set.of("Thread.sleep", "LockSupport.parkNanos", "LockSupport.parkUntil",
                            "MILLISECONDS.sleep", "SECONDS.sleep"),
                    Set.of(),
                    Map.of("common/disk/DiskThreads", "it is the port", "common/admin/PollingPause",
                            "a client's own thread waits between two polls",
                            "common/admin/cluster/RepeatableRequest", "and between two attempts",
                            "deploy/junit/BoundedWait", "a test's own thread waits between two polls")),
            new Ban("a lock", "state is owned by one thread; send it a task", Set.of("synchronized.*"),
                    Set.of("ReentrantLock", "ReentrantReadWriteLock", "StampedLock"),
                    Map.ofEntries(
                            Map.entry("common/config/PropertiesText",
                                    "overrides methods of java.util.Properties that are"),
                            Map.entry("common/disk/BallastDisk",
                                    "it is taken only when a write has failed, to delete files of a full disk"),
                            Map.entry("replication/directory/LogDirectory",
                                    "its checkpoints are written by I/O threads, never by a shard"),
                            Map.entry("broker/catalog/StoreRegistration",
                                    "the lease is renewed by I/O threads, never by a shard"),
                            Map.entry("broker/quota/QuotaPluginUpdates",
                                    "its callers are the threads of a plug-in, never a shard"),
                            Map.entry("common/tls/ListenerTls",
                                    "key stores are loaded by I/O threads, never by a shard"),
                            Map.entry("common/tls/StoreExchange",
                                    "key stores are loaded by I/O threads, never by a shard"),
                            Map.entry("controller/storage/SegmentLogStorage",
                                    "its callers are JRaft's threads, never a shard"),
                            Map.entry("controller/storage/EntryCache",
                                    "its callers are JRaft's threads, never a shard"),
                            Map.entry("deploy/junit/",
                                    "its callers are the threads of an application's tests"),
                            Map.entry("cli/verify/history/HistoryWriter",
                                    "its callers are the threads of Kafka's clients, never a shard"))),
            new Ban("a thread", "threads have named owners; take a shard or the I/O pool",
                    Set.of("Thread.ofVirtual",
                            "Thread.ofPlatform", "Thread.startVirtualThread", "Executors.*"),
                    Set.of("Thread", "Timer", "ThreadPoolExecutor", "ScheduledThreadPoolExecutor",
                            "ForkJoinPool"),
                    Map.of(PORT, "the ports own the threads", "deploy/",
                            "a process's shutdown hook, and the watch of its heap",
                            "cli/GracefulShutdown", "a process's shutdown hook",
                            "common/admin/cluster/MetadataFreshness",
                            "one request beside those of the command",
                            "common/admin/cluster/NodeStatusClient",
                            "asks many nodes at once, each with a deadline",
                            "cli/produce/DelayWatch", "the command's thread blocks while records wait",
                            "controller/raft/RaftRuntime",
                            "JRaft takes its pool for closures from there, once per JVM",
                            "controller/raft/SharedRaftTimers",
                            "JRaft's timers, on as few threads as may be")));

    /** Calls that tests must not make either. */
    private static final List<Ban> BANS_IN_TESTS = List.of(new Ban("sleeping",
            "a test that waits is slow or flaky; step a simulated clock, or wait for a condition",
            Set.of("Thread.sleep", "MILLISECONDS.sleep", "SECONDS.sleep"), Set.of()));

    private static final Pattern BANNED_NAME = Pattern
            .compile("(Base|Abstract)[A-Z].*|.*(Utils?|Helpers?|Manager|Impl)");

    /** Each pattern is split, since it would otherwise match itself. */
    private static final Map<String, Pattern> BANNED_TEXT = Map.of( //
            "left unfinished: do it, or open an issue", Pattern.compile("\\b(TO" + "DO|FIX" + "ME)\\b"),
            "a tab: indent with spaces", Pattern.compile("\t"), //
            "a path of one machine", Pattern.compile("(?<![\\w.*}])/(wo" + "rk|ro" + "ot|fa" + "rm)/"),
            "the host of a registry: it is the user's settings that choose one",
            Pattern.compile("\\b(maven" + "\\.org|repo\\.maven" + "\\.apache|npmjs" + "\\.|deb\\.deb"
                    + "ian|registry-1\\.doc" + "ker|pypi" + "\\.org)"),
            "a mock: write a fake that behaves", Pattern.compile("\\borg\\.(mock" + "ito|easy" + "mock)\\b"));

    /** The minimum length of a package's description. */
    private static final int PACKAGE_TEXT_CHARS = 120;

    private static List<SourceFile> files = List.of();
    private static List<ParsedSource> sources = List.of();

    @BeforeAll
    static void readEverything() throws IOException {
        files = SourceTree.files();
        sources = ParsedSource.parse(SourceTree.javaFiles());
        assertThat(sources).as("sources below " + SourceTree.ROOT).hasSizeGreaterThan(20);
    }

    @Test
    void timeChanceSleepLocksAndThreadsStayWhereTheyBelong() {
        assertThat(sources.stream()
                .filter(source -> source.file().isMain())
                .flatMap(source -> BannedCalls.in(source, BANS).stream())).isEmpty();
    }

    @Test
    void testsDoNotSleep() {
        assertThat(sources.stream()
                .filter(source -> !source.file().isMain())
                .flatMap(source -> BannedCalls.in(source, BANS_IN_TESTS).stream())).isEmpty();
    }

    @Test
    void indentationShowsWhatAConditionGuards() {
        assertThat(sources.stream().flatMap(source -> MisleadingIndentation.in(source).stream()))
                .as("put braces around the loop, or the formatter takes the indentation away").isEmpty();
    }

    @Test
    void aNameSaysTheJob() {
        assertThat(sources.stream().flatMap(source -> bannedNames(source).stream())).isEmpty();
    }

    @Test
    void everyPackageOfTheProductSaysWhatItIsFor() {
        Set<String> folders = new TreeSet<>();
        Set<String> explained = new TreeSet<>();
        for (ParsedSource source : sources) {
            if (!source.file().isMain())
                continue;
            folders.add(source.file().folder());
            if (source.file().isPackageInfo())
                explained.add(source.file().folder());
        }
        assertThat(explained).isEqualTo(folders);
    }

    @Test
    void everyPackageTextIsNullMarkedAndMoreThanALine() {
        assertThat(files.stream()
                .filter(file -> file.isMain() && file.isPackageInfo())
                .filter(file -> !file.text().contains("@NullMarked")
                        || packageText(file).length() < PACKAGE_TEXT_CHARS)
                .map(SourceFile::path)).isEmpty();
    }

    @Test
    void noTextLeavesLooseEndsOrMachinePaths() {
        assertThat(files.stream().flatMap(file -> bannedText(file).stream())).isEmpty();
    }

    private static List<String> bannedNames(ParsedSource source) {
        List<String> found = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitClass(ClassTree tree, Void unused) {
                if (BANNED_NAME.matcher(tree.getSimpleName()).matches())
                    found.add("%s: %s: name the job".formatted(source.at(tree), tree.getSimpleName()));
                return super.visitClass(tree, null);
            }
        }.scan(source.unit(), null);
        return found;
    }

    private static List<String> bannedText(SourceFile file) {
        List<String> found = new ArrayList<>();
        BANNED_TEXT.forEach((why, pattern) -> {
            Matcher matcher = pattern.matcher(file.text());
            while (matcher.find())
                found.add("%s: '%s': %s".formatted(file.at(matcher.start()), matcher.group(), why));
        });
        return found;
    }

    private static String packageText(SourceFile file) {
        int start = file.text().indexOf("/**");
        int end = file.text().indexOf("*/");
        return start < 0 || end < start ? "" : file.text().substring(start, end).replaceAll("[\\s*]+", " ");
    }
}
