package io.tidemark.testing.system.rehearsal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares what {@code cluster status} reports with what was done to the cluster. */
record StatusCheck(OperatorShell shell, RehearsalJournal journal) {
    private static final Duration NAMED_WITHIN = Duration.ofSeconds(30);
    private static final int POLL_MS = 1_000;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** As long as {@link #awaitHealthy} waits, which also includes the copying of replicas. */
    private static final Duration COPIED_WITHIN = Duration.ofSeconds(60);

    /** A finding of the command. Its text is the problem, the cause and the remedy. */
    record ReportedFinding(String code, boolean isNotice, List<Integer> brokers, String text) {
        static ReportedFinding of(JsonNode json) {
            return new ReportedFinding(json.path("code").asText(),
                    json.path("severity").asText().equals("notice"),
                    json.path("brokers").valueStream().map(JsonNode::asInt).toList(),
                    Stream.of("problem", "cause", "remedy").map(each -> json.path(each).asText())
                            .collect(Collectors.joining(" ")));
        }

        /** Findings about controllers and partitions name their nodes only in the text. */
        private boolean isOnlyAbout(List<Integer> nodes) {
            if (!brokers.isEmpty())
                return nodes.containsAll(brokers);
            return nodes.stream().anyMatch(node -> text.contains("controller " + node)
                    || text.contains("broker " + node + " does not answer"));
        }
    }

    void awaitHealthy() {
        shell.await("cluster status");
    }

    /** Waits until the replicas on empty disks have been copied, in a cluster that is unhealthy for another reason. */
    void awaitReplicas() throws Exception {
        await("enough replicas in sync", COPIED_WITHIN, findings -> findings.stream()
                .noneMatch(each -> List.of("noStatus", "belowMinIsr", "atMinIsr").contains(each.code())));
    }

    /** Expects a finding with this code and text, and no other problem. */
    void expect(String code, String text) throws Exception {
        expect(code, text, List.of());
    }

    /** The same where further problems may be reported, if they are about the faulty nodes alone. */
    void expect(String code, String text, List<Integer> faulty) throws Exception {
        await(code + " with '" + text + "' as the only cause", NAMED_WITHIN,
                findings -> findings.stream()
                        .anyMatch(each -> each.code().equals(code) && each.text().contains(text))
                        && findings.stream().allMatch(each -> each.isNotice() || each.isOnlyAbout(faulty)
                                || (each.code().equals(code) && each.text().contains(text))));
    }

    /** Expects a healthy cluster without any of these notices. */
    void expectHealthyWithout(String... codes) throws Exception {
        await("a healthy cluster without " + List.of(codes), NAMED_WITHIN, findings -> findings.stream()
                .allMatch(each -> each.isNotice() && !List.of(codes).contains(each.code())));
    }

    /** Returns all that is reported until a task is done. */
    List<ReportedFinding> watch(Future<?> task) throws Exception {
        List<ReportedFinding> findings = new ArrayList<>();
        do {
            Pause.ms(POLL_MS);
            findings.addAll(read());
        } while (!task.isDone());
        task.get();
        return findings;
    }

    private void await(String expected, Duration limit, Predicate<List<ReportedFinding>> isExpected)
            throws Exception {
        long deadline = System.nanoTime() + limit.toNanos();
        for (List<ReportedFinding> findings = read(); !isExpected.test(findings); findings = read()) {
            if (System.nanoTime() > deadline) {
                journal.fail("cluster status did not report " + expected + ", but " + findings);
                return;
            }
            Pause.ms(POLL_MS);
        }
    }

    private List<ReportedFinding> read() throws IOException {
        Command.Ended ended = shell.query("cluster status --json");
        List<ReportedFinding> findings = ended.out().isBlank()
                ? List.of(new ReportedFinding("noStatus", false, List.of(), ended.complaint()))
                : JSON.readTree(ended.out()).path("findings").valueStream().map(ReportedFinding::of).toList();
        findings.forEach(each -> journal.note("  " + each.code() + ": " + each.text()));
        return findings;
    }
}
