package io.tidemark.testing.system.schedules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The refusals that need a node with an authorizer, a schema registry and a small budget. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ScheduleRefusalsIT {
    private static final int BUDGET_SCHEDULES = 100;

    private Path line;
    private TidemarkCluster node;

    @BeforeAll
    void start(@TempDir Path home) throws Exception {
        line = Files.writeString(home.resolve("line"), "hello\n");
        node = TidemarkCluster.create(home.resolve("node"), ChosenServers.script("tidemark"), 1,
                TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS + """
                        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                        allow.everyone.if.no.acl.found=true
                        memory.budget.schedules.bytes=%d
                        http.listener=http://127.0.0.1:%d
                        """.formatted(BUDGET_SCHEDULES * 64, FreePorts.take(1).getFirst()));
        node.startAll();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    @Order(1)
    void produceUsesATopicOfSchedulesOnlyIfItIsTheOnlyOne() throws Exception {
        SchedulingUser user = new SchedulingUser(node, "schedules", "mail");
        user.createTarget(Map.of());
        String produce = "produce mail " + line + " --delay 0s";

        user.run(0, user.run(1, produce).replaceFirst(".*create one: tidemark (.*=compact).*", "$1"));
        user.run(0, produce);
        user.assertDelivered(0, "hello");

        SchedulingUser.create(node, "second");
        assertThat(user.run(1, produce)).contains("--schedules: schedules, second-schedules");
        assertThat(user.run(1, produce + " --schedules second")).contains("has no scheduler.enable");
    }

    @Test
    @Order(2)
    void aScheduleNeedsTheRightToWriteToItsTarget() throws Exception {
        SchedulingUser user = SchedulingUser.create(node, "guarded");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrapServers()))) {
            admin.createAcls(List.of(new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, user.target(), PatternType.LITERAL),
                    new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.READ,
                            AclPermissionType.ALLOW))))
                    .all().get();
        }
        user.await("acls list", user.target());

        assertThatThrownBy(() -> user.schedule(0, "id"))
                .hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThat(user.run(1, "produce guarded " + line + " --delay 0s --schedules " + user.schedules()))
                .contains("Write topic guarded, its target");
        user.assertDelivered(0);
    }

    @Test
    @Order(2)
    void aScheduleMustFitTheSchemaOfItsTarget() throws Exception {
        SchedulingUser user = new SchedulingUser(node, SchedulingUser.create(node, "untyped").schedules(),
                "typed");
        user.createTarget(Map.of("confluent.value.schema.validation", "true"));

        assertThatThrownBy(() -> user.schedule(0, "no schema id"))
                .hasCauseInstanceOf(InvalidRecordException.class).hasMessageContaining("schema");
        user.assertDelivered(0);
    }

    @Test
    @Order(2)
    void aTargetThatRefusesRepeatsNothingForTheConsumersOfAnother() throws Exception {
        SchedulingUser user = SchedulingUser.create(node, "reminders");
        SchedulingUser picky = new SchedulingUser(node, user.schedules(), "reports");
        picky.createTarget(Map.of());
        String[] ids = IntStream.range(0, 30).mapToObj(each -> "id-" + each).toArray(String[]::new);
        pause(user);
        user.schedule(0, ids);
        picky.schedule(0, "report");
        user.run(0, "configs set --topic reports confluent.value.schema.validation=true");

        user.run(0, "configs set --topic " + user.schedules() + " scheduler.pause=false");

        user.await("schedules list " + user.schedules(), "1 pending schedule", "1 of them held");
        assertThat(user.read(ids.length, "read_uncommitted")).map(ConsumerRecord::value)
                .containsExactlyInAnyOrder(ids);
        user.run(0, "schedules cancel " + user.schedules() + " report");
        picky.assertDelivered(0);
    }

    @Test
    @Order(2)
    void aScheduleIsHeldWhileItsWriterMayNotWriteToTheTarget() throws Exception {
        SchedulingUser user = SchedulingUser.create(node, "revoked");
        pause(user);
        user.schedule(0, "id");
        user.run(0, "acls add --user ANONYMOUS --operation Read --topic revoked");
        user.await("acls list", "revoked");

        user.run(0, "configs set --topic " + user.schedules() + " scheduler.pause=false");

        user.await("schedules list " + user.schedules(), "User:ANONYMOUS, may no longer write");
        assertThat(user.run(1, "schedules cancel " + user.schedules() + " id"))
                .contains("the schedule's target");
        user.run(0, "acls add --user ANONYMOUS --operation Write --topic revoked");
        user.assertDelivered(0, "id");
        assertThat(user.delivered(1).getFirst().headers().headers("scheduler-topic")).hasSize(1);
    }

    @Test
    @Order(2)
    void aScheduleForAHiddenTargetIsNotReportedAsGone() throws Exception {
        SchedulingUser user = SchedulingUser.create(node, "hidden");
        pause(user);
        user.schedule(0, "id");
        user.run(0, "acls add --user other --operation Read --topic hidden");
        user.await("acls list", "hidden");

        assertThat(user.run(1, "schedules cancel " + user.schedules() + " id"))
                .contains("is pending, but you may neither read nor write its target");
        user.run(0, "acls add --user ANONYMOUS --operation Write --topic hidden");
        user.await("acls list --topic hidden", "ANONYMOUS");
        user.run(0, "schedules cancel " + user.schedules() + " id");
    }

    private static void pause(SchedulingUser user) throws Exception {
        user.run(0, "configs set --topic " + user.schedules() + " scheduler.pause=true");
        user.awaitPaused();
    }

    @Test
    @Order(3)
    void aFullBudgetRefusesSchedulesUntilOneIsCancelled() throws Exception {
        SchedulingUser user = SchedulingUser.create(node, "full");
        long dueMs = System.currentTimeMillis() + SchedulingUser.HOUR_MS;
        user.schedule(dueMs,
                IntStream.range(0, BUDGET_SCHEDULES).mapToObj(each -> "id-" + each).toArray(String[]::new));
        user.awaitPending(BUDGET_SCHEDULES);

        assertThatThrownBy(() -> user.schedule(dueMs, "more"))
                .hasCauseInstanceOf(PolicyViolationException.class)
                .hasMessageContaining("memory.budget.schedules.bytes");
        user.await("cluster status", "pending schedules", "Raise memory.budget.schedules.bytes");
        user.run(0, "schedules cancel " + user.schedules() + " id-0");
        user.awaitPending(BUDGET_SCHEDULES - 1);
        user.schedule(0, "more");
        user.assertDelivered(BUDGET_SCHEDULES - 1, "more");
    }
}
