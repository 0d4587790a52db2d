package io.tidemark.testing.system.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.Removal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * One bad week of a secured cluster under load. Each day ends with a healthy cluster and an audit of all records. The
 * week goes on after a failed day, and any days can run alone: without Monday, the cluster begins with this build.
 */
@Tag(Campaign.RELEASE)
@Campaign.Only
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RehearsalIT {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int BULK_MB = Integer.getInteger("bulk.mb", 200);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int NEW_NODE = 4;

    /** The changelog's advice for kafkajs, and for writers with acks 0 or 1. */
    private static final String FAILOVER_DELAY = "leader.failover.delay.ms=7000";

    /** The libraries commit their offsets every five seconds, or more often. */
    private static final int FIRST_COMMITS_MS = 6_000;

    /** As long as the usual timeout of a request. */
    private static final int LONG_STALL_MS = 30_000;
    /** Above all numbers that the applications write to the first cluster. */
    private static final int FIRST_NUMBER_AFTER_RESTORE = 1_000_000;

    private final List<BulkTopic> bulkTopics = new ArrayList<>();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private RehearsalStage stage;
    private RehearsalJournal journal;
    private CloudSite site;
    private OperatorShell shell;
    private StatusCheck status;
    private Random random;
    private boolean isBroken;

    // The first day that runs sets these two, since it determines the release.
    @SuppressWarnings("NullAway.Init")
    private ShopLogin login;
    @SuppressWarnings("NullAway.Init")
    private ShopApplications applications;

    @RegisterExtension
    final TestExecutionExceptionHandler failuresGoToTheJournal = (_, failure) -> {
        journal.note("FAILED: " + failure);
        throw failure;
    };

    @Test
    @Order(1)
    void mondayRollsForwardBackAndForward() throws Exception {
        shell.run("backup create");
        roll(stage.thisBuild(), "min.acks=all\n" + FAILOVER_DELAY);
        shell.run("backup create"); // The manual asks for a point before the way back.
        roll(stage.previous(), "");
        roll(stage.thisBuild(), "");
        shell.run("backup create");
        shell.run("backup verify");
        status.expectHealthyWithout("featureLevel", "versionsDiffer", "internalTopicReplicas", "weakAcks",
                "backupFailing", "backupNewHistory");

        // These defaults override the nodes' files, so that only the topics that need a setting have one.
        shell.run("configs set --all-brokers min.acks=0 leader.failover.delay.ms=0");
        status.expect("weakAcks", ApplicationLibrary.KAFKA_PYTHON.topic());
        setForTopicsThatWait(FAILOVER_DELAY);
        status.expectHealthyWithout("weakAcks");
    }

    private void setForTopicsThatWait(String setting) throws Exception {
        for (ApplicationLibrary each : stage.programs().keySet()) {
            if (each.waitsForStalledLeader())
                shell.run("configs set --topic " + each.topic() + " " + setting);
        }
    }

    private void roll(InstalledRelease release, String newSettings) throws Exception {
        List<Integer> order = shuffledNodes();
        for (int node : order) {
            shell.await("brokers can-stop " + node);
            site.stop(node);
            status.expect("brokerStopped", "Broker " + node + " was shut down");
            site.configure(node, newSettings);
            site.start(List.of(node), release);
            status.awaitHealthy();
            if (node == order.getFirst() && stage.doVersionsDiffer())
                status.expect("versionsDiffer", "on node " + node);
        }
        applications.expectProgress();
    }

    @Test
    @Order(2)
    void tuesdayRunsABulkLoadBesideABackfill() throws Exception {
        BulkTopic archive = new BulkTopic("shop-archive", BULK_MB / 2, stage.kcat(), journal);
        BulkTopic imported = new BulkTopic("shop-import", BULK_MB, stage.kcat(), journal);
        for (BulkTopic each : List.of(archive, imported))
            shell.prepare("topics create " + each.name() + " --partitions 6");
        archive.load(login);
        site.evictFromPageCache(archive.name());

        List<StatusCheck.ReportedFinding> findings;
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<?> load = threads.submit(() -> {
                imported.load(login);
                return bulkTopics.addAll(List.of(archive, imported));
            });
            findings = status.watch(threads.submit(() -> {
                while (!load.isDone()) {
                    archive.expectEachRecordOnce(login);
                    site.evictFromPageCache(archive.name());
                }
                return load.get();
            }));
        }
        imported.expectEachRecordOnce(login);
        assertThat(findings).allMatch(StatusCheck.ReportedFinding::isNotice)
                .anyMatch(each -> each.code().equals("writersHeldBack")
                        && each.text().contains(imported.name()));
    }

    @Test
    @Order(3)
    void wednesdayStallsAVolume() throws Exception {
        int node = shuffledNodes().getFirst();
        setForTopicsThatWait("leader.failover.delay.ms=300000");
        long lostBefore = applications.audit();
        site.freezeVolume(node);
        try {
            Pause.ms(random.nextInt(3_000, 15_000));
            status.expect("diskStalled", node + " with " + site.logDirectory(node), List.of(node));
            applications.expectProgress(each -> !each.waitsForStalledLeader());
            Pause.ms(LONG_STALL_MS);
        } finally {
            site.thawVolume(node);
        }
        status.awaitHealthy();
        assertThat(applications.audit()).as("the records lost since the start").isEqualTo(lostBefore);
    }

    @Test
    @Order(4)
    void thursdayAddsANodeAndDrainsAnother() throws Exception {
        int old = shuffledNodes().getFirst();
        new SiteSetup(shell).addController(NEW_NODE, stage.backupSettings());
        status.expect("controllerWithoutVote", "Controller " + NEW_NODE + " has no vote");
        shell.runOn(NEW_NODE, "quorum add --config FILE" + OperatorShell.AS_ADMIN);
        shell.run("quorum remove " + old);
        status.expect("controllerWithoutVote", "Controller " + old + " has no vote");

        shell.run("balance --drain " + old + " --yes");
        shell.await("brokers can-remove " + old);
        site.retire(old);
        status.expect("brokerStopped", "Broker " + old + " was shut down");
        shell.run("brokers unregister " + old);
        status.expectHealthyWithout("controllerWithoutVote");
    }

    @Test
    @Order(5)
    void fridayDeletesAndUndeletesTheTopicsInUse() throws Exception {
        shell.run("topics delete " + String.join(" ", stage.topics()) + " --yes");
        Pause.ms(random.nextInt(5_000));
        status.expectHealthyWithout("backupFailing");
        assertThat(shell.run("topics list --deleted")).contains(stage.topics());

        for (String topic : stage.topics())
            shell.run("topics undelete " + topic);
        applications.restartIdle(Duration.ofSeconds(15));
    }

    @Test
    @Order(6)
    void saturdayLosesTheDisksOfTwoControllers() throws Exception {
        shell.run("backup create"); // The recovery ends this history, so Sunday has to choose one.
        int survivor = shuffledNodes().getFirst();
        List<Integer> lost = site.nodes().stream().filter(node -> node != survivor).toList();
        site.destroyDisks(lost);
        status.expect("noMajority",
                "Nodes %d and %d do not answer".formatted(lost.getFirst(), lost.getLast()), lost);

        site.stop(survivor);
        for (int node : site.nodes())
            shell.runOn(node, "quorum recover FILE --reports reports --prepare");
        shell.runOn(survivor, "quorum recover FILE --reports reports --dry-run");
        Set<String> results = new HashSet<>();
        for (int node : site.nodes())
            results.add(shell.runOn(node, "quorum recover FILE --reports reports --yes"));
        assertThat(results).as("the plans and recovery ids").hasSize(1);
        site.start(site.nodes(), stage.thisBuild());

        status.awaitReplicas();
        status.expect("recoveryUnconfirmed", "The quorum was recovered");
        shell.run("quorum confirm --yes");
        for (BulkTopic each : bulkTopics)
            each.expectEachRecordOnce(login);
    }

    @Test
    @Order(7)
    void sundayRestoresABackupIntoASecondCluster() throws Exception {
        Map<String, ShopTopic> beforePoint = ShopTopic.readAll(login, stage.topics());
        String point = JSON.readTree(shell.run("backup create --json")).required("point").asText();
        shell.run("backup verify");
        status.expectHealthyWithout("backupFailing", "backupLate");

        CloudSite second = stage.site("second");
        OperatorShell secondShell = new OperatorShell(second, stage.thisBuild(), journal);
        StatusCheck secondStatus = new StatusCheck(secondShell, journal);
        new SiteSetup(secondShell).formCluster(List.of(5, 6, 7),
                stage.backupSettings() + "backup.interval.ms=0");
        secondStatus.awaitHealthy();
        secondShell.run("backup restore --dry-run --point " + point);
        secondShell.run("backup restore --point " + point);
        secondStatus.expectHealthyWithout("backupFailing");

        ShopLogin restoredLogin = login.at(second);
        Map<String, ShopTopic> afterPoint = ShopTopic.readAll(login, stage.topics());
        ShopTopic.readAll(restoredLogin, stage.topics())
                .forEach((name, restored) -> restored.requireBetween(name,
                        Objects.requireNonNull(beforePoint.get(name)),
                        Objects.requireNonNull(afterPoint.get(name))));
        for (BulkTopic each : bulkTopics)
            each.expectEachRecordOnce(restoredLogin);
        try (ShopApplications moved = new ShopApplications(restoredLogin, journal)) {
            moved.start(stage.programs(), second.directory(), FIRST_NUMBER_AFTER_RESTORE);
            moved.expectProgress();
            moved.audit();
        }
    }

    @BeforeAll
    void prepare() throws Exception {
        Removal removal = Removal.start();
        resources.push(removal);
        stage = RehearsalStage.prepare(SEED, removal);
        journal = stage.journal();
        site = stage.site("first");
        shell = new OperatorShell(site, stage.thisBuild(), journal);
        status = new StatusCheck(shell, journal);
    }

    @BeforeEach
    void beginDay(TestInfo test) throws Exception {
        String day = test.getTestMethod().orElseThrow().getName();
        journal.note("== " + day);
        random = new Random(new SplittableRandom(SEED + day.hashCode()).nextLong());
        Assumptions.assumeFalse(isBroken, "An earlier day has left the cluster broken");
        if (site.nodes().isEmpty()) {
            isBroken = true;
            startClusterAndLoad(day.startsWith("monday"));
            isBroken = false;
        }
    }

    private void startClusterAndLoad(boolean isPreviousRelease) throws Exception {
        SiteSetup setup = new SiteSetup(
                isPreviousRelease ? new OperatorShell(site, stage.previous(), journal) : shell);
        setup.formCluster(List.of(1, 2, 3), stage.backupSettings());
        status.awaitHealthy();
        login = setup.provision(stage.topics());
        applications = new ShopApplications(login, journal);
        resources.push(applications);
        applications.start(stage.programs(), site.directory(), 0);
        applications.expectProgress();
        Pause.ms(FIRST_COMMITS_MS);
        applications.acceptStartsFromBeginning();
    }

    @AfterEach
    void endDay() throws Exception {
        if (isBroken)
            return;
        isBroken = true;
        assertThat(site.nodesThatAreDown()).as("the nodes that are down").isEmpty();
        status.awaitHealthy();
        applications.audit();
        isBroken = false;
        journal.requireNoFailure();
    }

    @AfterAll
    void close() throws Exception {
        for (AutoCloseable each : resources)
            each.close();
    }

    private List<Integer> shuffledNodes() {
        List<Integer> nodes = new ArrayList<>(site.nodes());
        Collections.shuffle(nodes, random);
        return nodes;
    }
}
