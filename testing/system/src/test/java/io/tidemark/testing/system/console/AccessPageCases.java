package io.tidemark.testing.system.console;

import io.tidemark.broker.console.web.Href;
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
    void aQuotaIsSetAndRemoved() {
        String entity = "each user, client q" + HOSTILE;
        browser.open("quotas").click("Set quota").click("Each user").fill("Client id", "q" + HOSTILE)
                .fill("Limit", "much").click("Save").await("'much'")
                .fill("Limit", "5MB").click("Save").await("Set producer_byte_rate").reloadUntil(entity);

        browser.clickInRow(entity, "Remove").confirm(entity).click("Remove quota").await("Removed")
                .open(Href.to("quotas").with("q", entity)).reloadUntil("No quotas");
    }
}
