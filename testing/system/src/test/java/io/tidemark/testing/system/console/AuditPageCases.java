package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.console.web.Href;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.Polling;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

/** An auditor, whose only right is to read the trail, asks it in the console and with the command. */
class AuditPageCases extends PageCases {
    /** Other cases count the ACLs of names that begin with the hostile text. */
    private static final String WRITER = "w" + HOSTILE;

    @Test
    void anAuditorFindsWhoGrantedARightAndWhoReadATopic() throws Exception {
        cluster.createTopic("ledger", 1);
        cluster.produce("ledger", "entry");
        cluster.addUser("aud");
        cluster.addUser("rita");
        cluster.grant("aud", AclOperation.READ, ResourceType.TOPIC, AuditTopic.NAME);
        cluster.grant(WRITER, AclOperation.WRITE, ResourceType.TOPIC, "ledger");
        cluster.grant("rita", AclOperation.READ, ResourceType.TOPIC, "ledger");

        browser.logIn("aud").open("audit?topic=ledger&events=ACLS").reloadUntil("principal=User:rita")
                .await("User:admin", "principal=User:" + WRITER, "Found 2 events",
                        "The trail reaches back to");
        browser.open("audit?topic=ledger&events=READS").await("may be incomplete", "are recorded only if");

        cluster.run(ConsoleCluster.ADMIN, "configs", "set", "--topic", "ledger", "audit.operations=read");
        for (Polling polling = new Polling(); !cluster
                .run("aud", "audit", "--topic", "ledger", "--events", "reads")
                .out().contains("User:rita"); polling.pause())
            cluster.run("rita", "consume", "ledger", "--until-end");
        browser.open("audit?topic=ledger&events=READS").await("User:rita", "are recorded since");

        Command.Ended cut = cluster.run("aud", "audit", "--topic", "ledger", "--user", "admin", "--since",
                "30d",
                "--max", "1");
        assertThat(cut.exitCode()).isOne();
        assertThat(cut.out()).contains("added audit.operations=read").hasLineCount(2);
        assertThat(cut.err()).contains("is cut", "--until");
        assertThat(cluster.call("aud", "GET",
                Href.to("audit-export").with("about-user", WRITER).with("as", "csv").url(), "").body())
                .contains("\"CreateAcls\",\"topic\",\"ledger\",\"success\"");
        assertThat(cluster.run("rita", "audit").err()).contains("may not Read topic " + AuditTopic.NAME);
    }
}
