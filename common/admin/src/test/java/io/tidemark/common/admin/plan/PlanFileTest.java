package io.tidemark.common.admin.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanFileTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final ReplicaLayout LAYOUT = new ReplicaLayout(List.of(),
            List.of(new LayoutPartition(ORDERS, List.of(1, 2), 7)));

    @TempDir
    Path directory;

    @Test
    void aPlanIsReadAsItWasWritten() throws Exception {
        Path file = directory.resolve("plan.json");
        ReassignmentPlan plan = new ReassignmentPlan(
                List.of(new PlannedMove(ORDERS, List.of(1, 2), List.of(3, 1), 7)));
        PlanFile.write(file, plan);
        assertThat(file).hasContent(
                "{\"version\":1,\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[3,1]}]}\n");
        assertThat(PlanFile.plan(PlanFile.read(file), LAYOUT)).isEqualTo(plan);
    }

    @Test
    void aPlanOfKafkasToolIsReadAndWhatIsInPlaceIsLeftOut() throws Exception {
        Path file = directory.resolve("kafka.json");
        Files.writeString(file, "\uFEFF{\"version\":1, \"partitions\":[{\"topic\":\"orders\",\"partition\":0,"
                + "\"replicas\":[1,2],\"log_dirs\":[\"any\",\"any\"]}]}");
        assertThat(PlanFile.plan(PlanFile.read(file), LAYOUT).moves()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"[] | it is not a JSON object",
        "{'version':2} | its version is not 1",
        "{'version':1} | it names no partition",
        "{'partitions':[{'partition':0,'replicas':[1]}]} | lacks its topic",
        "{'partitions':[{'topic':'a','partition':0,'replicas':[1,1]}]} | a-0 names a broker twice",
        "{'partitions':[{'topic':'a','partition':0,'replicas':[]}]} | a-0 has no replicas",
        "{'partitions':[{'topic':'a','partition':0,'replicas':[1],'log_dirs':['/data']}]} | choose directories"})
    void whatIsNoPlanIsNamed(String json, String why) {
        assertThatThrownBy(() -> PlanFile.parse(json.replace('\'', '"')))
                .isInstanceOf(CommandException.class).hasMessageContaining(why);
    }
}
