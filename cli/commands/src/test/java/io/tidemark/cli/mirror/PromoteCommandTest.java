package io.tidemark.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.ScriptedBrokers;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.common.mirror.CopyVerification;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorPromotion;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

class PromoteCommandTest {
    private static final MirrorFinding FINDING = MirrorFinding.newBuilder().setKind("acl")
            .setMessage("Not copied.").setBlocking(true).build();

    private static final MirrorFinding UNVERIFIED = FINDING.toBuilder().setKind("copy").setPending(true)
            .build();

    private final ScriptedBrokers brokers = new ScriptedBrokers();
    private final StringWriter output = new StringWriter();

    private int promote(String options) throws CommandException {
        PromoteCommand command = new PromoteCommand();
        new CommandLine(command).setOut(new PrintWriter(output)).setErr(new PrintWriter(output))
                .parseArgs(("old --wait 20s " + options).split(" "));
        return command.run(new MirrorClient(brokers));
    }

    @Test
    void itPromotesAQuietPeriodAfterTheLastWrite() throws Exception {
        brokers.beforeRequest = _ -> {
            if (brokers.monotonicMs() <= 5_000)
                brokers.write();
        };
        assertThat(promote("--yes --json")).isZero();
        assertThat(brokers.monotonicMs()).isBetween(6_000L, 6_200L);
        assertThat(brokers.promotions).singleElement().matches(MirrorPromotion::getEnds);
        assertThat(output.toString())
                .contains("\"partition\":0,\"offset\":" + brokers.source.getHighWatermarks(0));
    }

    static Stream<Arguments> obstacles() {
        return Stream.of(
                obstacle("ends at 9 here",
                        each -> each.first.getPartitionsBuilder(0).setLogEndOffset(9).setHighWatermark(9)),
                obstacle("ends at 11 here", each -> each.first.getPartitionsBuilder(0).setLogEndOffset(11)),
                obstacle("not yet replicated",
                        each -> each.first.getPartitionsBuilder(0).setHighWatermark(9)),
                obstacle("is connecting",
                        each -> each.first.getPartitionsBuilder(0).setState(CopyState.CONNECTING)),
                obstacle("a transaction is open", each -> each.source.setLastStableOffsets(1, 9)),
                obstacle("orders-2 does not exist here",
                        each -> each.source.addLogStartOffsets(0).addHighWatermarks(0)
                                .addLastStableOffsets(0)),
                obstacle("has recreated", each -> each.source.getIdBuilder().setLow(8)),
                obstacle("has not reported", each -> each.source.setName("another")),
                obstacle("orders-1 is unknown", each -> each.isSecondDown = true),
                obstacle("copy: Not copied",
                        each -> each.second.addFindings(FINDING.toBuilder().setKind("copy"))),
                obstacle("copy: Not copied", each -> each.second.addFindings(UNVERIFIED)),
                obstacle("not all brokers", each -> each.second.setSynchronizedAgoMs(300)),
                obstacle("not all brokers", each -> each.second.clearSynchronizedAgoMs()));
    }

    private static Arguments obstacle(String reason, Consumer<ScriptedBrokers> cause) {
        return Arguments.of(reason, cause);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("obstacles")
    void noFlagOverridesADifference(String reason, Consumer<ScriptedBrokers> cause) {
        cause.accept(brokers);
        assertThatThrownBy(() -> promote("--yes --accept-findings"))
                .hasMessageContainingAll("Nothing was promoted", reason);
        assertThat(brokers.promotions).isEmpty();
    }

    static Stream<Arguments> lastingObstacles() {
        return Stream.of(
                obstacle("transaction: ",
                        each -> each.first.addFindings(FINDING.toBuilder().setKind("transaction"))),
                obstacle("not all compacted copies", each -> each.first.addFindings(UNVERIFIED)),
                obstacle("Refused",
                        each -> each.first.getPartitionsBuilder(0).setState(CopyState.CONNECTING)
                                .setProblem("Refused.")),
                obstacle("Disk full",
                        each -> each.first.getPartitionsBuilder(0).setLogEndOffset(9)
                                .setProblem("Disk full.")),
                obstacle("ends at 11 here", each -> each.first.getPartitionsBuilder(0).setLogEndOffset(11)),
                obstacle("has not reported", each -> each.source.setName("another")),
                obstacle("No leader", each -> each.first.clearPartitions()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("lastingObstacles")
    void aDryRunFailsForWhatStoppingTheClientsDoesNotEnd(String reason, Consumer<ScriptedBrokers> cause)
            throws Exception {
        cause.accept(brokers);
        assertThat(promote("--dry-run --accept-findings")).isOne();
        assertThat(output.toString()).containsPattern("Blocked: .*" + reason);
    }

    @Test
    void aDryRunWaitsForTheVerificationAndShowsNotices() throws Exception {
        brokers.first.addFindings(UNVERIFIED).getPartitionsBuilder(0).getVerificationBuilder()
                .setRunning(true);
        brokers.second.addFindings(FINDING.toBuilder().setBlocking(false));
        brokers.beforeRequest = _ -> {
            if (brokers.monotonicMs() > 15_000)
                brokers.first.clearFindings().getPartitionsBuilder(0).clearVerification();
        };
        assertThat(promote("--dry-run")).isZero();
        assertThat(output.toString()).containsPattern("notice +acl: Not copied");
    }

    @Test
    void aCopyThatDiffersEndsThePromotionBeforeTheClientsAreStopped() {
        brokers.first.addFindings(FINDING.toBuilder().setKind("copy")).getPartitionsBuilder(0)
                .getVerificationBuilder().setResult(CopyVerification.Result.DIFFERENT);
        assertThatThrownBy(() -> promote("--yes --accept-findings"))
                .hasMessageContainingAll("Nothing was promoted", "mirror recopy old --topics 'orders'");
        assertThat(output.toString()).doesNotContain("Waiting");
        assertThat(brokers.promotions).isEmpty();
    }

    @Test
    void aBlockedPromotionAdvisesToKeepTheClientsRunning() {
        brokers.second.addFindings(FINDING);
        assertThatThrownBy(() -> promote("--yes")).hasMessageContaining("Nothing was promoted");
        assertThat(output.toString()).containsSubsequence("Blocked", "before you stop the clients",
                "Waiting");
    }

    @Test
    void aWriteDuringTheComparisonPreventsThePromotion() {
        brokers.beforeRequest = request -> {
            if (request.hasSynchronize() && brokers.monotonicMs() > 0)
                brokers.source.setHighWatermarks(0, 11).setLastStableOffsets(0, 11);
        };
        assertThatThrownBy(() -> promote("--yes")).hasMessageContaining("11 at the source");
        assertThat(brokers.promotions).isEmpty();
    }

    @Test
    void aWriteAfterTheComparisonIsReported() {
        brokers.beforeRequest = request -> {
            if (request.hasChange())
                brokers.write();
        };
        assertThatThrownBy(() -> promote("--yes")).hasMessageContaining("LATER WRITES");
        assertThat(output.toString()).contains("orders-0 was promoted at offset 10, and now ends at 11");
    }

    @Test
    void firstRecordsThatOnlyTheSourceHasAreReported() throws Exception {
        brokers.first.getPartitionsBuilder(0).setLogStartOffset(7);
        brokers.source.setLogStartOffsets(0, 2).setLogStartOffsets(1, 5);
        assertThat(promote("--dry-run")).isZero();
        assertThat(output.toString()).contains("offsets 2 to 6 of orders-0").doesNotContain("orders-1");
    }

    @Test
    void itReturnsOnlyWhenNoLeaderRefusesWrites() throws Exception {
        brokers.nextEpochAtMs = 4_000;
        assertThat(promote("--yes --topics orders")).isZero();
        assertThat(brokers.monotonicMs()).isGreaterThanOrEqualTo(4_000);
        assertThat(brokers.promotions).singleElement().matches(each -> !each.getEnds());
    }

    @Test
    void schedulesMustBePausedAtTheSourceAndResumedHere() throws Exception {
        brokers.scheduleTopics = Map.of("orders", false);
        assertThat(promote("--dry-run")).isOne();
        assertThat(output.toString())
                .containsPattern("Blocked: .*--topic orders scheduler.pause=true' at the source");
        assertThatThrownBy(() -> promote("--yes")).hasMessageContaining("pause the schedules");
        assertThat(brokers.promotions).isEmpty();
        assertThat(promote("--dry-run --accept-findings")).isZero();

        brokers.scheduleTopics = Map.of("orders", true);
        assertThat(promote("--yes")).isZero();
        assertThat(output.toString()).containsSubsequence("Promoted", "schedules resume orders");
    }

    @Test
    void aBlockingFindingNeedsTheFlag() throws Exception {
        brokers.second.addFindings(FINDING);
        assertThat(promote("--dry-run --yes")).isOne();
        assertThatThrownBy(() -> promote("--yes")).hasMessageContaining("acl: Not copied.");
        assertThat(brokers.promotions).isEmpty();
        assertThat(promote("--yes --accept-findings")).isZero();
    }

    @Test
    void acceptingMembersAcceptsNoOtherFinding() throws Exception {
        brokers.second.addFindings(FINDING)
                .addFindings(FINDING.toBuilder().setKind("active group").setPending(true));
        assertThatThrownBy(() -> promote("--yes --accept-members")).hasMessageContaining("acl: Not copied.");
        brokers.second.removeFindings(0);
        assertThatThrownBy(() -> promote("--yes")).hasMessageContaining("active group");
        assertThat(promote("--yes --accept-members")).isZero();
    }

    @Test
    void runningClientsDelayAPromotionButDoNotFailItsDryRun() throws Exception {
        brokers.second.clearSynchronizedAgoMs().addFindings(FINDING.toBuilder().setPending(true));
        assertThat(promote("--dry-run")).isZero();
        assertThatThrownBy(() -> promote("--yes")).hasMessageContaining("Nothing was promoted");
    }
}
