package io.tidemark.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.ScriptedBrokers;
import io.tidemark.common.mirror.CopyVerification;
import io.tidemark.common.mirror.CopyVerification.Result;
import io.tidemark.common.mirror.MirrorDescription;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class VerifyAndRecopyTest {
    private final ScriptedBrokers brokers = new ScriptedBrokers();
    private final StringWriter output = new StringWriter();

    private int run(TargetCommand command, String arguments) throws CommandException {
        new CommandLine(command).setOut(new PrintWriter(output)).setErr(new PrintWriter(output))
                .parseArgs(arguments.split(" "));
        return command.run(new MirrorClient(brokers));
    }

    /** Lets a broker start a comparison on request, which has this result after a second. */
    private void verifies(MirrorDescription.Builder broker, Result result) {
        CopyVerification.Builder state = broker.getPartitionsBuilder(0).getVerificationBuilder();
        brokers.beforeRequest = brokers.beforeRequest.andThen(request -> {
            if (request.hasVerify())
                state.setRunning(true);
            else if (brokers.monotonicMs() > 1_000)
                state.setRunning(false).setResult(result).setEndOffset(10);
        });
    }

    @Test
    void verifySucceedsIfAllPartitionsAreEqual() throws Exception {
        verifies(brokers.first, Result.EQUAL);
        verifies(brokers.second, Result.EQUAL);
        assertThat(run(new VerifyMirrorCommand(), "old --json")).isZero();
        assertThat(output.toString()).contains("\"partition\":1,\"result\":\"equal\",\"endOffset\":10");
    }

    @Test
    void verifyNamesTheRemedyForADifference() throws Exception {
        verifies(brokers.first, Result.EQUAL);
        verifies(brokers.second, Result.DIFFERENT);
        assertThat(run(new VerifyMirrorCommand(), "old")).isOne();
        assertThat(output.toString()).contains("1 of 2 partitions equal",
                "mirror recopy old --topics 'orders'");
    }

    @Test
    void neitherAnEarlierResultNorAnUnfinishedComparisonCounts() throws Exception {
        verifies(brokers.first, Result.EQUAL);
        List.of(brokers.first, brokers.second).forEach(
                each -> each.getPartitionsBuilder(0).getVerificationBuilder().setResult(Result.EQUAL));
        assertThat(run(new VerifyMirrorCommand(), "old --wait 0s")).isOne();
        assertThat(output.toString()).contains("0 of 2", "comparison continues", "repeat the command");
    }

    @Test
    void aDryRunOfRecopyRefusesANameThatWasTakenAfterThePromotion() throws Exception {
        List.of(brokers.first, brokers.second)
                .forEach(each -> each.clearTopics().clearPartitions().addMovedTopics("orders"));
        assertThatThrownBy(() -> run(new RecopyMirrorCommand(), "old --topics orders --dry-run"))
                .hasMessageContaining("created here after its promotion");
        brokers.topicNames = Set.of();
        assertThat(run(new RecopyMirrorCommand(), "old --topics orders --dry-run")).isZero();
    }

    @Test
    void recopyDeletesOnlyWhatTheSourceWillReplaceAndOnlyWithConfirmation() throws Exception {
        assertThat(run(new RecopyMirrorCommand(), "old --topics orders --dry-run --yes")).isZero();
        assertThatThrownBy(() -> run(new RecopyMirrorCommand(), "old --topics orders"))
                .hasMessageContaining("--yes");
        brokers.source.setName("another");
        assertThatThrownBy(() -> run(new RecopyMirrorCommand(), "old --topics orders --yes"))
                .hasMessageContaining("does not show");
        brokers.source.setName("orders");
        List.of(brokers.first, brokers.second)
                .forEach(each -> each.getDefinitionBuilder().setExcludedTopics("orders"));
        assertThatThrownBy(() -> run(new RecopyMirrorCommand(), "old --topics orders --yes"))
                .hasMessageContaining("no longer select");
        assertThat(brokers.recopies).isEmpty();

        List.of(brokers.first, brokers.second)
                .forEach(each -> each.getDefinitionBuilder().clearExcludedTopics());
        assertThat(run(new RecopyMirrorCommand(), "old --topics orders --yes")).isZero();
        assertThat(brokers.recopies).singleElement().matches(each -> each.getTopicIdsCount() == 1);
    }
}
