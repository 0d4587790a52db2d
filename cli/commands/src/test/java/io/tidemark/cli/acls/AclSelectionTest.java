package io.tidemark.cli.acls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.apache.kafka.common.acl.AclBinding;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

/** Tests which ACLs a command line names. */
class AclSelectionTest {
    @Command(name = "test")
    private static final class Program {
        @Mixin
        AclSelection selection;
    }

    private static AclSelection parse(String line) {
        Program program = new Program();
        new CommandLine(program).parseArgs(line.split(" "));
        return program.selection;
    }

    private static List<String> added(String line) {
        return parse(line).toAdd().stream().map(AclSelectionTest::describe).toList();
    }

    private static String describe(AclBinding acl) {
        return String.join(" ", acl.entry().principal(), acl.entry().permissionType().name(),
                acl.entry().operation().name(), acl.pattern().resourceType().name(),
                acl.pattern().patternType().name(), acl.pattern().name(), acl.entry().host());
    }

    @Test
    void aConsumerMayReadItsTopicAndItsGroup() {
        assertThat(added("--user ann --consumer --topic orders --group billing")).containsExactlyInAnyOrder(
                "User:ann ALLOW READ TOPIC LITERAL orders *",
                "User:ann ALLOW DESCRIBE TOPIC LITERAL orders *",
                "User:ann ALLOW READ GROUP LITERAL billing *");
    }

    @Test
    void aUserMayHaveItsTypeBeforeItsNameAndAnOperationAnyCase() {
        assertThat(added(
                "-u User:ann -u CN=bob -o describe-configs --topic ord --prefixed --deny --host 10.0.0.0/8"))
                .containsExactly("User:ann DENY DESCRIBE_CONFIGS TOPIC PREFIXED ord 10.0.0.0/8",
                        "User:CN=bob DENY DESCRIBE_CONFIGS TOPIC PREFIXED ord 10.0.0.0/8");
    }

    @Test
    void whatNoResourceHasIsRefused() {
        assertThatThrownBy(() -> added("--user ann --operation Write --group billing"))
                .isInstanceOf(ParameterException.class)
                .hasMessageContaining("Write is not a valid operation on a Group");
        assertThatThrownBy(() -> added("--user ann --producer --group billing"))
                .isInstanceOf(ParameterException.class)
                .hasMessageContaining("needs no permission on a Group");
        assertThatThrownBy(() -> added("--user ann --operation Paint --topic orders"))
                .isInstanceOf(ParameterException.class).hasMessageContaining("There is no operation 'Paint'");
        assertThatThrownBy(() -> added("--user ann --topic orders")).isInstanceOf(ParameterException.class);
        assertThatThrownBy(() -> added("--operation Read --topic orders"))
                .isInstanceOf(ParameterException.class);
    }

    @Test
    void onlyWhatHasEverythingThatIsNamedIsRemoved() {
        List<AclBinding> existing = parse("--user ann --user bob --producer --topic orders --topic bills")
                .toAdd();
        AclSelection writes = parse("--user ann --operation Write --topic orders");
        assertThat(existing.stream().filter(writes::isToRemove)).extracting(AclSelectionTest::describe)
                .containsExactly("User:ann ALLOW WRITE TOPIC LITERAL orders *");
        assertThat(existing.stream().filter(parse("--user bob")::isToRemove)).hasSize(6);
        assertThat(existing.stream().filter(parse("--user bob --deny")::isToRemove)).isEmpty();
        assertThat(existing.stream().filter(parse("--topic ord --prefixed")::isToRemove)).isEmpty();
    }
}
