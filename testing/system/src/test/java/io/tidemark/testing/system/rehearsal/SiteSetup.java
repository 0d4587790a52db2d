package io.tidemark.testing.system.rehearsal;

import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sets up secure nodes as {@code docs/operations/security.md} describes. No timeout is changed. */
record SiteSetup(OperatorShell shell) {
    private static final Pattern PASSWORD = Pattern.compile("password=\"([^\"]+)\"");

    /** Writes the files of a site's first nodes, and starts them. */
    void formCluster(List<Integer> nodes, String moreSettings) throws Exception {
        writeFiles(nodes, moreSettings);
        shell.site().start(nodes, shell.release());
    }

    /** Starts a further node that is a broker and a controller without a vote. */
    void addController(int node, String moreSettings) throws Exception {
        CloudSite site = shell.site();
        writeFiles(List.of(node), moreSettings + """
                process.roles=broker,controller
                listeners=CLIENTS://:9092,BROKERS://:9094,CONTROLLER://%s:9093
                controller.quorum.voters=
                controller.quorum.bootstrap.servers=%s
                """.formatted(site.machines().address(node), site.addresses(9093)));
        site.start(List.of(node), shell.release());
    }

    private void writeFiles(List<Integer> nodes, String moreSettings) throws Exception {
        CloudSite site = shell.site();
        shell.runOffline(nodes.stream().map(node -> node + "=" + site.machines().address(node))
                .collect(Collectors.joining(" ", "security init ", "")));
        for (int node : nodes)
            site.configure(node, """
                    log.dirs=%s
                    num.shards=4
                    auto.create.topics.enable=false
                    sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN
                    listener.name.clients.plain.sasl.jaas.config=\
                    org.apache.kafka.common.security.plain.PlainLoginModule required user_%s="%s";
                    """.formatted(site.logDirectory(node), ShopLogin.USER, ShopLogin.PLAIN_PASSWORD)
                    + moreSettings);
    }

    /** Creates the applications' user, rights and topics. */
    ShopLogin provision(List<String> topics) throws Exception {
        CloudSite site = shell.site();
        shell.run("users add shop --generate --write-config shop.properties");
        shell.run("acls add --user shop --producer --consumer --topic shop- --group shop- --prefixed");
        for (String topic : topics)
            shell.prepare("topics create " + topic + " --partitions " + ShopTopic.PARTITIONS);
        String password = PASSWORD.matcher(Files.readString(site.directory().resolve("shop.properties")))
                .results()
                .findFirst().orElseThrow().group(1);
        return new ShopLogin(site.bootstrapServers(), site.securityFile("ca.pem"), password);
    }
}
