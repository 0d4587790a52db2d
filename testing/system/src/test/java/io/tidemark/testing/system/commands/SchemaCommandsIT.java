package io.tidemark.testing.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.tls.TestAuthority;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands for schemas against a node whose registry requires TLS and a login. Each test has subjects of its
 * own. To save time, only one starts the launcher.
 */
class SchemaCommandsIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final String SECURITY = "org.apache.kafka.common.security.";
    private static final String PLAIN = "sasl.mechanism=PLAIN\nsasl.jaas.config=" + SECURITY
            + "plain.PlainLoginModule required username=\"ann\" password=\"of-a-test\";\n";
    private static final String SETTINGS = TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS
            + """
                    offsets.topic.replication.factor=1
                    group.initial.rebalance.delay.ms=0
                    inter.broker.listener.name=PLAINTEXT
                    sasl.enabled.mechanisms=PLAIN
                    listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL
                    listener.name.sasl_ssl.plain.sasl.jaas.config=%splain.PlainLoginModule required user_ann="of-a-test";
                    """
                    .formatted(SECURITY);
    private static final String ID = "{'name':'id','type':'long'}";
    private static final String NOTE = "{'name':'note','type':'string','default':'ä'}";
    private static final String END = "{'kind':'end'}\n";

    @TempDir
    static Path home;

    private static TidemarkCluster cluster;
    private static String url;
    private static String withoutLogin;
    private static Path config;

    @BeforeAll
    static void startANode() throws Exception {
        List<Integer> ports = FreePorts.take(2);
        url = "https://127.0.0.1:" + ports.getFirst();
        TestAuthority authority = new TestAuthority("authority");
        cluster = TidemarkCluster.create(home, LAUNCHER, 1,
                SETTINGS + authority.settings(home, authority.issue("CN=node")) + "http.listener=" + url
                        + "\n");
        Path node = cluster.directory(1).resolve("server.properties");
        Files.writeString(node, Files.readString(node).replaceAll("(?m)^((advertised\\.)?listeners=.*)$",
                "$1,SASL_SSL://127.0.0.1:" + ports.getLast()));
        cluster.startAll();
        withoutLogin = "bootstrap.servers=127.0.0.1:%d\nschema.registry.url=%s\nssl.truststore.type=PEM\nssl.truststore.location=%s\n"
                .formatted(ports.getLast(), url, file(authority.pem()));
        config = file(withoutLogin + "security.protocol=SASL_SSL\n" + PLAIN);
    }

    @AfterAll
    static void stopIt() {
        cluster.close();
    }

    @Test
    void aSchemaIsRegisteredShownAndCompared() throws Exception {
        Path first = file(order(ID));
        Path second = Files.writeString(home.resolve("windows.avsc"), json(order(ID + ",\r\n" + NOTE)),
                StandardCharsets.UTF_16);
        assertThat(ok("schemas register a/b+ü --dry-run " + first)).startsWith("This would register");
        assertThat(failure(1, "schemas list a/b+ü")).contains("There is no subject 'a/b+ü'");
        assertThat(ok("schemas register a/b+ü " + first))
                .startsWith("Registered version 1 of 'a/b+ü', with id ");
        assertThat(ok("schemas register a/b+ü " + file(ok("schemas get a/b+ü"))))
                .startsWith("The schema is already version 1");
        assertThat(ok("schemas diff a/b+ü " + first)).isEqualTo("No differences\n");

        assertThat(ok("schemas register a/b+ü --json " + second)).contains("\"version\":2",
                "\"existed\":false");
        assertThat(ok("schemas diff a/b+ü")).startsWith("--- version 1 of")
                .containsPattern("\\+ +\"default\": \"ä\"");
        assertThat(ok("schemas get a/b+ü --version 1")).contains("\"id\"").doesNotContain("note");
        assertThat(ok("schemas list")).containsPattern("(?m)^a/b\\+ü +2 +\\d+ +AVRO$");
        assertThat(failure(1, "schemas register unclear " + file("{'type':'string'}")))
                .contains("add --type");
    }

    @Test
    void checkTellsAnIncompatibleSchemaFromAFailure() throws Exception {
        ok("schemas register checked " + file(order(ID)));
        assertThat(ok("schemas check checked " + file(order(ID + "," + NOTE)))).contains("is compatible",
                "BACKWARD");
        Path breaking = file(order(ID + ",{'name':'price','type':'int'}"));

        Command.Ended ended = Command
                .in(home, LAUNCHER.toString(), "schemas", "check", "checked", breaking.toString(),
                        "--command-config", config.toString())
                .run(Duration.ofSeconds(90));
        assertThat(ended.exitCode()).as(ended.err()).isEqualTo(1);
        assertThat(ended.out()).contains("is incompatible", "price");
        assertThat(failure(1, "schemas register checked --dry-run " + breaking)).contains("price");
        assertThat(failure(2, "schemas check checked " + file("{"))).contains("42201");
        assertThat(
                failure(2, "schemas check checked " + breaking + " --command-config " + file(withoutLogin)))
                .contains("requires a login");
        assertThat(ok("names subjects")).contains("checked\n");
    }

    @Test
    void settingsAreChangedTogetherWithAReadOnlyModeAndReset() {
        ok("schemas config set --compatibility full --mode readonly --normalize true");
        assertThat(ok("schemas config set --mode readwrite --dry-run"))
                .containsPattern("mode +READONLY +READWRITE");
        assertThat(ok("schemas config set")).contains("FULL", "READONLY", "true").doesNotContain("inherited");
        ok("schemas config set --compatibility none --mode readwrite");
        ok("schemas config set --reset");
        assertThat(ok("schemas config set --json")).contains(json("'value':'BACKWARD','inherited':true"));
    }

    @Test
    void aDeletionNeedsAConfirmationAndAPermanentOneASoftOne() throws Exception {
        ok("schemas register gone " + file(order(ID)));
        ok("schemas register gone " + file(order(ID + "," + NOTE)));
        assertThat(failure(1, "schemas delete gone")).contains("2 versions", "--yes");
        assertThat(failure(1, "schemas delete gone --permanent --yes")).contains("first delete");
        ok("schemas delete gone --yes --dry-run");
        assertThat(ok("schemas delete gone --version latest --yes")).startsWith("Deleted version 2");
        assertThat(ok("schemas list gone --deleted")).containsOnlyOnce("deleted");
        ok("schemas delete gone --yes");
        assertThat(ok("schemas delete gone --permanent --yes")).startsWith("Deleted 2 versions");
        assertThat(ok("schemas list --deleted")).doesNotContain("gone");
    }

    @Test
    void decodedRecordsCanBeProducedAgain() throws Exception {
        ok("topics create copy --partitions 1");
        ok("schemas register copy-key " + file("'string'"));
        ok("schemas register :.shop:order " + file(order(ID)));
        ok("schemas register :.shop:copy-value --reference Order=order " + file("['null','Order']"));
        String produce = "produce copy --json --schema :.shop:copy-value --key-schema copy-key ";
        ok(produce + file("""
                {'key':'a\\u009b','value':{'id':9007199254740993}}
                {'key':'tombstone','value':null}
                {'value':null,'valueSchemaId':1}
                """));
        assertThat(ok("consume copy --max 1 --keys --decode"))
                .isEqualTo(json("'a\\u009b'\t{'id':9007199254740993}\n"));

        Path decoded = file(ok("consume copy --until-end --json --decode"));
        assertThat(failure(1, "produce copy --json " + decoded)).contains("has a decoded key");
        ok(produce + decoded);
        List<String> raw = ok("consume copy --until-end --json").replaceAll("\"offset\":\\d", "").lines()
                .toList();
        assertThat(raw.subList(3, 6)).isEqualTo(raw.subList(0, 3))
                .filteredOn(each -> each.contains("\"value\":null")).hasSize(1);
    }

    @Test
    void aGroupStopsAtARecordThatCannotBeDecoded() throws Exception {
        ok("topics create bad --partitions 1");
        ok("schemas register bad-value " + file(order(ID)));
        assertThat(
                failure(1, "produce bad --schema bad-value " + file("\uFEFF{'id':1}\r\n\r\n{'id':'x'}\r\n")))
                .contains("Line 3 of", "version 1 of 'bad-value'", "1 record acknowledged")
                .containsPattern("\\bid\\b");
        ok("produce bad " + file("\0zzzz\nplain\n"));

        String consume = "consume bad --group g --until-end --decode";
        assertThat(failure(1, consume)).startsWith("{\"id\":1}\n").contains("offset 1 of partition 0")
                .doesNotContain("plain");
        Command.Ended kept = run(consume + " --keep-undecodable");
        assertThat(kept.out()).isEqualTo("\0zzzz\nplain\n");
        assertThat(kept.err()).contains("offset 1 of partition 0");
    }

    @Test
    void anImportKeepsAllThatAnExportHasAndFinishesAnInterruptedOne() throws Exception {
        String base = version(":.old:base", 3, 70, "'deleted':false,'schemaType':'AVRO','references':[]",
                order(ID));
        String all = base
                + version(":.old:user", 1, 90, "'deleted':true,'schemaType':'AVRO','references':[]", "'int'")
                + version(":.old:user", 4, 80, "'deleted':false,'schemaType':'AVRO',"
                        + "'references':[{'name':'Order','subject':'base','version':3}],'metadata':{'properties':{'owner':'ann'}},"
                        + "'ruleSet':{'domainRules':[{'kind':'CONDITION','name':'r'}]}", "['null','Order']")
                + "{'kind':'settings','subject':':.old:','settings':{'compatibility':'NONE','mode':'READONLY'}}\n"
                + "{'kind':'settings','subject':':.old:short','settings':{'alias':'user'}}\n"
                + "{'kind':'settings','subject':':.old:user','settings':{'compatibility':'FULL'}}\n";
        ok("schemas import " + file(base + END));
        ok("schemas config :.old:base --mode import --force");

        assertThat(ok("schemas import --dry-run " + file(all + END)))
                .startsWith("This would import 2 versions");
        Command.Ended ended = run("schemas import " + file(all + END));
        assertThat(ended.out()).as(ended.err()).startsWith("Imported 2 versions");
        assertThat(ended.err()).contains("':.old:' is READONLY");
        assertThat(ok("schemas export").lines().filter(each -> each.contains(":.old:")))
                .containsExactlyElementsOf(json(all).lines().toList());

        assertThat(ok("schemas import --from " + url + " --from-config " + config))
                .startsWith("Imported 0 versions, 0 deletions and 0 settings");
        assertThat(failure(1, "schemas import --from " + url + " --from-config " + file(withoutLogin)))
                .contains("requires a login");
    }

    @Test
    void anImportWithConflictsChangesNothing() throws Exception {
        ok("schemas register :.busy:a " + file("'int'"));
        ok("schemas config :.busy:locked --mode readonly");
        String live = "'deleted':false";
        String good = version(":.busy:good", 1, 9, live, "'long'")
                + "{'kind':'settings','subject':':.busy:','settings':{'compatibility':'NONE'}}\n";
        String before = ok("schemas export");

        assertThat(failure(1, "schemas import " + file(good))).contains("is incomplete");
        assertThat(failure(1, "schemas import " + file(good + version(":.busy:b", 1, 1, live, "'bytes'")
                + version(":.busy:c", 1, 2,
                        live + ",'references':[{'name':'Unknown','subject':'gone','version':1}]", "'Unknown'")
                + version(":.busy:locked", 1, 3, live, "'float'") + END)))
                .contains("id 1 belongs to another schema", "is invalid", "read-only", "--settings keep",
                        "4 conflicts");
        assertThat(failure(1, "schemas import " + file(version(":.busy:a", 1, 5, live, "'int'") + END)))
                .contains("id 5 in the source, and 1 here");
        assertThat(ok("schemas export")).isEqualTo(before);

        assertThat(ok("schemas import --settings keep " + file(good + END))).contains("1 version,",
                "0 settings");
        assertThat(ok("schemas import --settings replace " + file(good + END))).contains("0 versions,",
                "1 setting");
    }

    private static String version(String subject, int number, int id, String fields, String schema) {
        return "{'kind':'version','subject':'%s','version':%d,'id':%d,'guid':'%s',%s,'schema':'%s'}\n"
                .formatted(subject,
                        number, id, new UUID(1, id), fields, schema.replace("'", "\\'"));
    }

    private static String order(String fields) {
        return "{'type':'record','name':'Order','fields':[" + fields + "]}";
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }

    private static Path file(String singleQuoted) throws IOException {
        return Files.writeString(Files.createTempFile(home, "input", ""), json(singleQuoted));
    }

    private static String ok(String line) {
        Command.Ended ended = run(line);
        assertThat(ended.exitCode()).as("%s: %s", line, ended).isZero();
        return ended.out();
    }

    private static String failure(int exitCode, String line) {
        Command.Ended ended = run(line);
        assertThat(ended.exitCode()).as("%s: %s", line, ended).isEqualTo(exitCode);
        return ended.out() + ended.err();
    }

    private static Command.Ended run(String line) {
        return InProcessCommand.execute(
                (line.contains("--command-config") ? line : line + " --command-config " + config).split(" "));
    }
}
