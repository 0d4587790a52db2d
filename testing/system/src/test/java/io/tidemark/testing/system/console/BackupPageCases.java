package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class BackupPageCases extends PageCases {
    private static final String THROTTLE = "backup.upload.max.bytes.per.second";

    @Test
    void aPointIsMadeAndListedAndItsCommandsWork() throws Exception {
        cluster.createTopic("saved", 1);
        cluster.produce("saved", "kept");
        String point = makePoint();

        browser.click(point).fill("Topic", HOSTILE).click("Show the commands").await("A topic's name has")
                .fill("Topic", "saved").fill("New name", "-saved").click("Show the commands")
                .await("--topic saved --as=-saved --dry-run");
        List<String> commands = browser.script(
                "return [...document.querySelectorAll('.command')].map(each => each.textContent).join('\\n')")
                .lines().toList();
        for (String each : commands.subList(0, 3))
            assertThat(cluster.run(ConsoleCluster.ADMIN, each.replaceFirst("tidemark ", "").split(" ")).out())
                    .as(each).contains(point);
        assertThat(commands.getLast()).isEqualTo("tidemark backup restore --point " + point);
        browser.open("records?topic=-saved").reloadUntil("kept").open("backup-point?point=0-1")
                .await("lists no restore point '0-1'");
    }

    @Test
    void aSlowPointShowsItsProgressAndIsListedWhenItEnds() throws Exception {
        cluster.createTopic("slowly-saved", 1);
        cluster.produce("slowly-saved", "x".repeat(100_000));
        cluster.run(ConsoleCluster.ADMIN, "configs", "set", "--all-brokers", THROTTLE + "=1");
        String before = newestPoint();
        try {
            browser.open("backups").click("Make a point now").await("You may leave this page", "Running")
                    .click("Make a point now").await("wait until it is finished");
        } finally {
            cluster.run(ConsoleCluster.ADMIN, "configs", "set", "--all-brokers",
                    THROTTLE + "=" + Long.MAX_VALUE);
        }
        awaitPointAfter(before);
    }

    @Test
    void aFailingBackupIsShownAsTheCommandsJudgeIt() throws Exception {
        makePoint();
        Path away = Files.move(cluster.backups, cluster.backups.resolveSibling("unmounted"));
        Files.createFile(cluster.backups);
        try {
            browser.click("Make a point now").await("The backup is failing",
                    "Problem Failed to make a restore point").until("the error of the button",
                            () -> !browser.script("return document.querySelector('#outcome').textContent")
                                    .isEmpty());
        } finally {
            Files.delete(cluster.backups);
            Files.move(away, cluster.backups);
        }
        // Not by the button, which would load the page again.
        assertThat(cluster.run(ConsoleCluster.ADMIN, "backup", "create").exitCode()).isZero();
        browser.until("the finding and the error to go",
                () -> !browser.text().contains("The backup is failing")
                        && browser.script("return document.querySelector('#outcome').textContent").isEmpty());
    }

    @Test
    void makingAPointNeedsAlterOnTheCluster() throws Exception {
        cluster.addUser("bea");
        cluster.grant("bea", AclOperation.DESCRIBE, ResourceType.CLUSTER, Resource.CLUSTER_NAME);

        assertThat(
                browser.logIn("bea").open("backups").reloadUntil("on request").await("restore point").text())
                .doesNotContain("Make a point now");
        assertThat(cluster.call("bea", "POST", "backup-create", "").statusCode()).isEqualTo(403);
    }

    private String makePoint() {
        String before = newestPoint();
        browser.until("the last point to end", () -> !browser.text().contains("Running"))
                .click("Make a point now");
        return awaitPointAfter(before);
    }

    private String newestPoint() {
        return browser.open("backups").script("return document.querySelector('#backup a')?.text ?? ''");
    }

    /** Waits until the open page has a new point both in its status and at the top of its list. */
    private String awaitPointAfter(String before) {
        String read = "return document.querySelector('%s a')?.text ?? ''";
        browser.until("a new point", () -> {
            String newest = browser.script(read.formatted("#backup"));
            return !newest.isEmpty() && !newest.equals(before)
                    && newest.equals(browser.script(read.formatted("#points")));
        });
        return browser.script(read.formatted("#backup"));
    }
}
