package io.tidemark.broker.registry.api;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpCaller;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryJson;
import io.tidemark.broker.registry.store.SimulatedSchemaTopic;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.schema.parse.SchemaParser;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Calls the API of two simulated nodes in turns. JSON is written with single quotes. */
final class SimulatedRegistry implements HttpCaller {

    final SimulatedSchemaTopic topic = new SimulatedSchemaTopic(1);
    final List<String> audit = new ArrayList<>();
    final List<AuditEntry> events = new ArrayList<>();
    final Map<String, String> headers = new HashMap<>();
    Predicate<AccessRight> rights = _ -> true;
    HttpReply lastReply = new HttpReply(0, Map.of(), ByteBuffer.allocate(0));
    private List<RegistryApplication> nodes;
    private int calls;

    SimulatedRegistry() {
        restart(Long.MAX_VALUE);
    }

    /** Replaces the nodes by ones that load the compacted topic. */
    void restart(long budgetBytes) {
        topic.compact();
        nodes = Stream.generate(() -> new RegistryApplication(topic.newNode(new MemoryBudget(budgetBytes)),
                new ParsedSchemas(SchemaParser::parse, 1 << 28), Runnable::run)).limit(2).toList();
    }

    /** Returns an Avro record with integer fields; one that ends in a question mark has a default. */
    static String avro(String... fields) {
        return Stream.of(fields).map(each -> "{'name':'%s','type':'int'%s}".formatted(each.replace("?", ""),
                each.endsWith("?") ? ",'default':0" : ""))
                .collect(Collectors.joining(",", "{'type':'record','name':'R','fields':[", "]}"));
    }

    /** Returns a body with a schema and further fields. */
    static String body(String schema, String... fields) {
        return Stream.concat(Stream.of("'schema':'" + schema.replace("'", "\\'") + "'"), Stream.of(fields))
                .collect(Collectors.joining(",", "{", "}"));
    }

    /** Returns "ID vVERSION", or the error code. */
    String register(String subject, String schema, String... fields) {
        String reply = call("POST /subjects/" + subject + "/versions", body(schema, fields));
        return lastReply.status() == 200 ? field("id") + " v" + field("version") : reply;
    }

    String call(String line) {
        return call(line, "");
    }

    /** Returns the body of the reply, or its error code. */
    String call(String line, String body) {
        QueryStringDecoder target = new QueryStringDecoder(line.split(" ")[1]);
        List<String> path = Stream.of(target.path().split("/")).filter(each -> !each.isEmpty()).toList();
        lastReply = topic.await(nodes.get(calls++ % nodes.size())
                .handle(new HttpCall(this, line.split(" ")[0], path, target.parameters(), headers,
                        body.replace('\'', '"'))));
        return lastReply.status() == 200 ? Utils.utf8(lastReply.body()).replace('"', '\'')
                : field("error_code");
    }

    /** Returns a field of the last reply. */
    String field(String name) {
        return RegistryJson.parse(Utils.utf8(lastReply.body())).path(name).asText();
    }

    /** Writes a record as another registry would. */
    void store(String key, @Nullable String value) {
        topic.produce(key.replace('\'', '"'), value == null ? null : value.replace('\'', '"'));
    }

    void storeVersion(String subject, int version, String value) {
        store("{'keytype':'SCHEMA','subject':'%s','version':%d,'magic':1}".formatted(subject, version),
                value);
    }

    @Override
    public KafkaPrincipal principal() {
        return new KafkaPrincipal("User", "app");
    }

    @Override
    public InetAddress host() {
        return InetAddress.getLoopbackAddress();
    }

    @Override
    public boolean has(AccessRight right) {
        return rights.test(right);
    }

    @Override
    public void auditRefusal(String request, AccessRight missing) {
        audit.add("refused: " + missing);
    }

    @Override
    public void audit(String request, AuditDraft event) {
        events.add(event.entry());
        audit.add(request + " "
                + event.entry().details().getOrDefault(AuditDraft.SUMMARY, "").replace('"', '\''));
    }
}
