package io.tidemark.cli.schemas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.registry.PayloadDecoder;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.TaggedPayload;
import io.tidemark.common.schema.InvalidPayloadException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the commands against registries that are old, or that fail in the middle. */
class UnusualRegistryTest {
    private static final String REFUSED = "403 {'error_code':40301,'message':'Refused.'}";
    private static final String PAGE = "/schemas?subjectPrefix=&deleted=true&offset=";

    /** The status and body for each beginning of a request; an empty one closes the connection. */
    private final Map<String, String> responses = new ConcurrentHashMap<>();
    private final List<String> changes = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String url;
    private volatile boolean isStale;

    @BeforeEach
    void serveAnOldRegistryAndAnEmptyOne() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", this::respond);
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort();
        responses.putAll(Map.of("GET /old" + PAGE + 0,
                "200 [{'subject':'s','version':1,'id':5,'schema':'\\'int\\''}]",
                "GET /old" + PAGE + 1, "200 [{'subject':'s','version':2,'id':6,'schema':'\\'long\\''}]",
                "GET /old" + PAGE + 2, "200 []", "GET /old/subjects/s/versions?", "200 [2]",
                "GET /new" + PAGE, "200 []",
                "PUT /new/mode/s", "200 {}", "POST /new/subjects", REFUSED,
                "GET /old/subjects?", "200 ['s']", "GET /new/subjects?", "200 []"));
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void anExportReadsShortPagesAndFindsDeletionsThatAreNotMarked() {
        assertThat(run("export", "--registry", url + "/old")).contains(
                "\"id\":5,\"deleted\":true,\"schemaType\":\"AVRO\"",
                "\"id\":6,\"deleted\":false");
    }

    @Test
    void anOutdatedRegistryIsNotExported() {
        isStale = true;

        assertThat(run("export", "--registry", url + "/old")).contains("may lack").doesNotContain("\"id\"");
    }

    @Test
    void aFailedImportLeavesImportModeOrSaysThatItCannot() {
        String[] words = {"import", "--from", url + "/old", "--registry", url + "/new"};
        assertThat(run(words)).contains("Failed to import version 1 of 's': Refused", "0 of 2")
                .doesNotContain("IMPORT");
        assertThat(changes).endsWith("DELETE /new/mode/s");
        responses.put("DELETE /new/mode/s", REFUSED);
        assertThat(run(words)).contains("'s' may still be in IMPORT mode");
    }

    @Test
    void aReadGoesOnToTheNextAddressButADeletionIsNotRepeated() {
        responses.putAll(Map.of("GET /dead", "", "DELETE", ""));
        assertThat(run("delete", "s", "--yes", "--registry", url + "/dead," + url + "/old"))
                .contains("may have taken effect");
        assertThat(changes).containsExactly("DELETE /old/subjects/s?permanent=false");
    }

    @Test
    void anotherKindOfServerIsNotTakenForAnEmptyRegistry() {
        responses.put("GET /web", "200 <html>");
        assertThat(run("export", "--registry", url + "/web"))
                .contains("does not answer as a schema registry");
    }

    @Test
    void anImportTakesWhatItCannotParseButNoLiveVersionWithoutItsReference(@TempDir Path directory)
            throws IOException {
        String version = "{'kind':'version','subject':'s','version':1,'id':5,'deleted':%s,'schema':'\\'Gone\\'','references':[%s]}\n{'kind':'end'}";
        String dangling = "{'name':'Gone','subject':'gone','version':1}";
        Path file = directory.resolve("export");
        String[] words = {"import", file.toString(), "--registry", url + "/new"};
        responses.putAll(Map.of("POST /new/subjects", "200 {'id':5}", "DELETE /new/subjects", "200 1"));

        Files.writeString(file, version.formatted(false, dangling).replace('\'', '"'));
        assertThat(run(words)).contains("is missing", "Nothing was imported");
        for (String line : List.of(version.formatted(false, ""), version.formatted(true, dangling))) {
            changes.clear();
            Files.writeString(file, line.replace('\'', '"'));
            assertThat(run(words)).contains("Imported 1 version", "cannot parse 1 version",
                    "version 1 of 's': ");
            assertThat(changes).contains("POST /new/subjects/s/versions?verbatim=true");
        }
    }

    @Test
    void onlyTheCommentsOfAFileMayHaveAnotherEncoding(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("schema");
        String[] words = {"register", "s", file.toString(), "--registry", url + "/old"};
        responses.put("POST /old/subjects", "200 {'id':7,'version':3}");
        Files.writeString(file, "// © Ann's\r\nsyntax = 'proto3'; /* é*/", StandardCharsets.ISO_8859_1);
        assertThat(run(words)).startsWith("Registered");
        Files.writeString(file, "syntax = 'proto3'; option (url) = 'a//é';", StandardCharsets.ISO_8859_1);
        assertThat(run(words)).contains("is not in UTF-8");
    }

    @Test
    void jsonIsDecodedEvenIfItDoesNotMatchItsSchema() throws CommandException {
        responses.put("GET /old/schemas/ids/1", "200 {'schemaType':'JSON','schema':'false'}");
        try (RegistryClient registry = RegistryClient.ofSource(url + "/old", null)) {
            PayloadDecoder decoder = new PayloadDecoder(registry, "t", RecordPart.VALUE);
            assertThat(decoder.decode(tagged("[null, NaN]")).json().text()).isEqualTo("[null,\"NaN\"]");
            assertThatThrownBy(() -> decoder.decode(tagged("[null")))
                    .isInstanceOf(InvalidPayloadException.class);
        }
    }

    private static TaggedPayload tagged(String json) {
        return TaggedPayload.of(
                new ConsumerRecord<>("t", 0, 0, null, ("\0\0\0\0\1" + json).getBytes(StandardCharsets.UTF_8)),
                RecordPart.VALUE).orElseThrow();
    }

    private void respond(HttpExchange exchange) throws IOException {
        String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
        if (!request.startsWith("GET"))
            changes.add(request);
        String response = responses.entrySet().stream().filter(each -> request.startsWith(each.getKey()))
                .map(Map.Entry::getValue).findAny().orElse("404 {'error_code':40401}");
        try (exchange) {
            if (response.isEmpty())
                return;
            if (isStale)
                exchange.getResponseHeaders().add("Tidemark-Stale", "true");
            exchange.sendResponseHeaders(Integer.parseInt(response.substring(0, 3)), 0);
            exchange.getResponseBody()
                    .write(response.substring(4).replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String run(String... words) {
        StringWriter printed = new StringWriter();
        new CommandLine(new SchemasCommand()).setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(printed))
                .setExecutionExceptionHandler((failure, _, _) -> {
                    printed.append(failure.getMessage());
                    return 1;
                }).execute(words);
        return printed.toString();
    }
}
