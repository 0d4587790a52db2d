package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.system.SystemClock;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Leaves only the first node running. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterPageCases extends PageCases {
    @Test
    void aHealthyClusterShowsItsNodesTrafficAndChanges() throws Exception {
        cluster.createTopic("watched", 3);
        browser.open("/").await("Broker 3 Available", "The cluster is healthy", "3 of 3 are in contact",
                "B/s");
        browser.click("Nodes").await("Broker 2 serving", "active", "data-3").click("Broker 2")
                .await("Explain broker 2");
        browser.click("Changes").fill("Filter", "watched").await("1 change", "watched was created")
                .click("watched").click("Explain").await("3 partitions");
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void aPageSaysThatItIsOutOfDateWhileItsNodeHangs() throws Exception {
        browser.open("overview").await("The cluster is");

        cluster.nodes.process(1).hang();
        try {
            browser.await("has not answered for");
        } finally {
            cluster.nodes.process(1).goOn();
        }

        browser.until("the notice to go", () -> browser
                .script("return `${document.querySelector('.failure:not([hidden])')}`").equals("null"));
        assertThat(cluster.run(ConsoleCluster.ADMIN, "cluster", "status", "--wait", "60s").exitCode())
                .isZero();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void killedNodesAppearWithoutAReloadEvenWhenTheQuorumIsLost() throws Exception {
        cluster.admin.createTopics(List.of(new NewTopic("mapped", Map.of(0, List.of(3, 1, 2))))).all().get();
        browser.open("partitions?q=mapped").reloadUntil("1 topic").until("broker 3 to lead",
                () -> roles().equals("IIB"));

        long startMs = SystemClock.INSTANCE.monotonicMs();
        cluster.nodes.process(3).kill();
        browser.until("broker 1 to lead", () -> roles().equals("BIS"));
        System.out.println("The map showed the new leader after "
                + (SystemClock.INSTANCE.monotonicMs() - startMs) + " ms");
        browser.open("changes?q=fenced").await("Broker 3 was fenced").open("overview")
                .await("Broker 3 Unavailable", "not healthy");

        cluster.nodes.process(2).kill();
        browser.await("own view of node 1", "Broker 2 Unavailable", "no majority").open("topics?q=mapped")
                .await("1 topic");
    }

    /** Returns B for the leader, I for a replica in sync and S for another, by broker. */
    private String roles() {
        return browser.script(
                "return [...document.querySelectorAll('#map :is(b, i, s)')].map(each => each.tagName).join('')");
    }
}
