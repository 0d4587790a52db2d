package io.tidemark.deploy.quickstart;

import io.tidemark.cli.users.ClientConfig;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.port.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;

/** The steps of the quickstart, with their output. */
final class QuickstartSteps {
    private final LocalCluster cluster;
    private final Sample sample;
    private final Clock clock;
    private final TimeLimit timeLimit;
    private final PrintWriter out;

    QuickstartSteps(LocalCluster cluster, Sample sample, Clock clock, TimeLimit timeLimit, PrintWriter out) {
        this.cluster = cluster;
        this.sample = sample;
        this.clock = clock;
        this.timeLimit = timeLimit;
        this.out = out;
    }

    /** Runs all steps; returns whether all written records were read back correctly. */
    boolean run() throws CommandException, IOException, InterruptedException {
        startCluster();
        ClientConfig application = cluster.isSecure() ? createUser() : cluster.clientConfig();
        try (Topic topic = new Topic(cluster.clientConfig(), timeLimit)) {
            Leaders before = createTopic(topic);
            LocalNode victim = cluster.node(before.of(0));
            Acknowledgements acknowledgements = write(application, before, victim);
            showLeaders(before, topic.leaders(), acknowledgements);
            ReadBackComparison comparison = readBack(application, victim);
            if (cluster.isSecure())
                showRefusal(application);
            restart(victim, topic);
            return report(comparison, acknowledgements);
        }
    }

    private void startCluster() throws CommandException, IOException, InterruptedException {
        printHeadline("Starting three nodes, each a broker and a controller");
        long start = clock.monotonicNanos();
        cluster.start(timeLimit);
        for (LocalNode node : cluster.nodes())
            printDetail("node %d, process %d, serves clients at %s", node.id(), node.pid(), node.address());
        printDetail("ready after %s", QuickstartFigures.seconds(clock.monotonicNanos() - start));
    }

    /** Creates the application's user, before the topic: a node that has the topic has the user, too. */
    private ClientConfig createUser() throws CommandException, IOException, InterruptedException {
        printHeadline("Creating a user for the application");
        ClientConfig user = ApplicationUser.create(cluster.clientConfig(),
                cluster.directory().resolve(ApplicationUser.FILE), timeLimit);
        printDetail("'%s' logs in with a password (SCRAM-SHA-512), over TLS 1.3 as everything here",
                ApplicationUser.NAME);
        printDetail("and may write and read '%s', nothing else", Topic.NAME);
        return user;
    }

    private void showRefusal(ClientConfig user) throws CommandException, InterruptedException {
        printHeadline("Deleting the topic as '" + ApplicationUser.NAME + "'");
        printDetail("refused: %s", ApplicationUser.refusalToDelete(user, timeLimit));
    }

    private Leaders createTopic(Topic topic) throws CommandException, InterruptedException {
        printHeadline("Creating a topic");
        topic.create();
        Leaders leaders = topic.awaitAllInSync();
        printDetail("'%s': %d partitions, %d replicas of each, min.insync.replicas=%d", Topic.NAME,
                Topic.PARTITIONS, Topic.REPLICATION_FACTOR, Topic.MIN_IN_SYNC_REPLICAS);
        return leaders;
    }

    private Acknowledgements write(ClientConfig application, Leaders leaders, LocalNode victim)
            throws CommandException, InterruptedException {
        List<SampleRecord> records = sample.records();
        int half = records.size() / 2;
        printHeadline("Writing %s: %s of Debian packages, each %d times".formatted(
                ConsoleText.count(records.size(), "record"),
                ConsoleText.count(sample.keys(), "description"),
                Sample.ROUNDS));
        printDetail("by Kafka's producer: key = package, %s, acks=all, idempotent, %s records a second",
                PacedWriter.COMPRESSION, ConsoleText.number(PacedWriter.RECORDS_PER_S));
        Acknowledgements acknowledgements = new Acknowledgements(clock, Topic.PARTITIONS, records.size());
        long start = clock.monotonicNanos();
        try (PacedWriter writer = new PacedWriter(application, acknowledgements, clock,
                timeLimit)) {
            writer.send(records.subList(0, half));
            victim.kill();
            printDetail("%s are acknowledged: kill -9 %d, which is node %d and leads %s",
                    ConsoleText.number(acknowledgements.acknowledged()), victim.pid(), victim.id(),
                    Wording.named("partition", leaders.ledBy(victim.id())));
            writer.send(records.subList(half, records.size()));
            writer.awaitAcknowledged();
        }
        printDetail("%s are acknowledged, after %s", ConsoleText.number(acknowledgements.acknowledged()),
                QuickstartFigures.seconds(clock.monotonicNanos() - start));
        return acknowledgements;
    }

    private void showLeaders(Leaders before, Leaders now, Acknowledgements acknowledgements) {
        printHeadline("Old and new leaders, and the longest time without an acknowledgement");
        for (int partition = 0; partition < Topic.PARTITIONS; partition++) {
            boolean moved = before.of(partition) != now.of(partition);
            printDetail("partition %d: node %d%s %10s", partition, before.of(partition),
                    moved ? " -> node " + now.of(partition) : "          ",
                    QuickstartFigures.millis(acknowledgements.longestPauseNanos(partition)));
        }
    }

    private ReadBackComparison readBack(ClientConfig application, LocalNode victim)
            throws CommandException, InterruptedException {
        String survivors = cluster.nodes()
                .stream()
                .filter(each -> each != victim)
                .map(each -> Integer.toString(each.id()))
                .collect(Collectors.joining(" and "));
        printHeadline("Reading all of it from nodes " + survivors + ", in the group 'readers'");
        long start = clock.monotonicNanos();
        List<SampleRecord> read = new ReadBack(application, timeLimit).all();
        printDetail("%s in %s", ConsoleText.count(read.size(), "record"),
                QuickstartFigures.seconds(clock.monotonicNanos() - start));
        return ReadBackComparison.of(sample.records(), read);
    }

    private void restart(LocalNode victim, Topic topic)
            throws CommandException, IOException, InterruptedException {
        printHeadline("Starting node " + victim.id() + " again");
        long start = clock.monotonicNanos();
        victim.start();
        victim.awaitServing(timeLimit);
        topic.awaitAllInSync();
        printDetail("it has caught up, and all replicas are in sync, after %s",
                QuickstartFigures.seconds(clock.monotonicNanos() - start));
    }

    private boolean report(ReadBackComparison comparison, Acknowledgements acknowledgements) {
        printHeadline("What was acknowledged and what was read");
        printDetail("count     %s missing, %s read twice, %s changed", none(comparison.missing()),
                none(comparison.twice()), none(comparison.changed()));
        printDetail("order     %s, %s out of order", ConsoleText.count(comparison.keys(), "key"),
                none(comparison.keysOutOfOrder()));
        printDetail("SHA-256   written %s", comparison.sentDigest());
        printDetail("          read    %s", comparison.readDigest());
        printDetail("pause     %s at the longest, in any partition",
                QuickstartFigures.millis(acknowledgements.longestPauseNanos()));
        printHeadline(comparison.holds() ? "Everything is there, once and in order."
                : "WRONG: what was read is not what was acknowledged.");
        return comparison.holds();
    }

    private static String none(int count) {
        return count == 0 ? "none" : ConsoleText.number(count);
    }

    private void printHeadline(String headline) {
        out.println();
        out.println(headline);
        out.flush();
    }

    private void printDetail(String format, Object... arguments) {
        out.printf("  " + format + "%n", arguments);
        out.flush();
    }
}
