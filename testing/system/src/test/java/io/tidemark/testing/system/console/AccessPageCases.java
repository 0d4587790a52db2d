package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.console.web.Href;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class AccessPageCases extends PageCases {
    @Test
    void aUserIsAddedLogsInAndIsRemoved() {
        browser.open("users").click("Add user").fill("Name", "uma").fill("Password", "first")
                .fill("Again", "other").click("Add").await("same password twice")
                .fill("Again", "first").click("Add").await("Added uma").reloadUntil("uma SCRAM")
                .clickInRow("uma", "Set password").fill("Password", "uma").fill("Again", "uma").confirm("uma")
                .click("Replace password").await("Changed the password");

        browser.click("Log out").await("Log in").open("topics?q=none").fill("User", "uma")
                .fill("Password", "first").click("Log in").await("not valid")
                .fill("User", "uma").fill("Password", "uma").click("Log in").await("uma", "No topics");

        browser.logIn(ConsoleCluster.ADMIN).open("users").clickInRow("uma", "Remove").confirm("uma")
                .click("Remove user").await("Removed uma")
                .open("users?q=uma").reloadUntil("No users");
    }

    @Test
    void oneOfSeveralAclsIsRemoved() throws Exception {
        cluster.addUser(HOSTILE);
        browser.open("users").reloadUntil(HOSTILE).clickInRow(HOSTILE, "Rights").click("Add ACLs")
                .fill("Principal", "User:" + HOSTILE).fill("Resource", "Group").fill("Name", HOSTILE)
                .click("Read").click("Write").click("Add").await("does not apply").click("Write")
                .click("Delete").click("Add").await("Added 2 ACLs")
                .reloadUntil("allow Read group " + HOSTILE);

        browser.clickInRow("Delete", "Remove").confirm("User:" + HOSTILE).click("Remove ACL")
                .await("Removed 1 ACL")
                .open(Href.to("acls").with("q", "User:" + HOSTILE)).reloadUntil("1 ACL", "allow Read");
    }

    @Test
    void theRightsOfAUserAreItsOwnAndThoseOfAllUsers() throws Exception {
        cluster.addUser("rita");
        cluster.grant("ritas", AclOperation.READ, ResourceType.GROUP, "of-ritas");
        cluster.grant("rita", AclOperation.READ, ResourceType.GROUP, "of-rita");
        cluster.grant("*", AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, "of-all");
        assertThat(browser.open("users?q=rita").reloadUntil("rita SCRAM").click("Rights")
                .reloadUntil("of-rita", "of-all * for all users").text())
                .doesNotContain("ritas", "no SCRAM user");
    }

    @Test
    void whatWouldApplyToNobodyIsRefusedOrCorrected() {
        browser.open("acl-add").fill("Principal", "user:nils").fill("Name", "of-nils").click("Read")
                .click("Add")
                .await("'user:nils' matches no client").fill("Principal", "nils ")
                .fill("From host", "localhost")
                .click("Add").await("The host matches no client").fill("From host", "*").click("Add")
                .await("apply to User:nils.", "There is no SCRAM user 'nils'");
        browser.open("quota-set").fill("User", "User:nils ").fill("Limit", "5MB").click("Save")
                .await("There is no SCRAM user 'nils'").reloadUntil("user nils producer_byte_rate");
    }

    @Test
    void aQuotaIsSetAndRemoved() {
        String entity = "each user, client q" + HOSTILE;
        browser.open("quotas").click("Set quota").click("Each user").fill("Client id", "q" + HOSTILE)
                .fill("Limit", "much").click("Save").await("'much'")
                .fill("Limit", "5MB").click("Save").await("Set producer_byte_rate").reloadUntil(entity);

        browser.clickInRow(entity, "Remove").confirm(entity).click("Remove quota").await("Removed")
                .open(Href.to("quotas").with("q", entity)).reloadUntil("No quotas");
    }

    @Test
    void aUserWithFewRightsBeginsAtTheTopicsAndIsOfferedOnlyWhatIsPermitted() throws Exception {
        cluster.createTopic("few", 1);
        cluster.admin.alterConsumerGroupOffsets("few",
                Map.of(new TopicPartition("few", 0), new OffsetAndMetadata(0))).all().get();
        cluster.addUser("fay");
        cluster.grant("fay", AclOperation.READ, ResourceType.GROUP, "few");
        cluster.grant("fay", AclOperation.READ, ResourceType.TOPIC, "few");

        assertThat(browser.logIn("fay").open("./").reloadUntil("1 topic").text()).doesNotContain("Overview",
                "Quotas", "Create topic");
        assertThat(browser.click("few").await("Records").text()).doesNotContain("Delete", "Produce",
                "Settings", "Clients", "Explain", "Add partitions");
        assertThat(browser.open(Href.group("few")).await("Reset").text()).doesNotContain("Delete");

        cluster.grant("fay", AclOperation.WRITE, ResourceType.TOPIC, "few");
        cluster.grant("fay", AclOperation.CREATE, ResourceType.TOPIC, "fewer");
        browser.open("topics").reloadUntil("Create topic").click("few").click("Records").await("Produce");
    }
}
