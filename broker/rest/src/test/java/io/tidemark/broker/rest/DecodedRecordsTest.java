package io.tidemark.broker.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class DecodedRecordsTest {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(0);
    private final SimulatedShard loop = scheduler.shard("rest");
    private final SeededRandomness random = new SeededRandomness(0);
    private final ModelBrokers brokers = new ModelBrokers(loop, scheduler.clock(), random);

    /** JavaScript writes such a string after it has cut one within an emoji. */
    @Test
    void halfOfASurrogatePairReachesTheReader() {
        SchemaContent any = new SchemaContent(SchemaType.JSON, "{}", List.of(), null, null);
        var registry = new SimulatedGateway.ModelRegistry(List.of(
                new SubjectVersion(new VersionKey(SubjectName.parse("jobs-value"), 1), 1, any.guid(), any,
                        false, 0)));
        brokers.store(MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(Utils.utf8("\0\0\0\0\1\"\\ude00😀\\ud83d\""))));

        var answer = new SimulatedGateway(loop, loop, scheduler.clock(), brokers, random, registry)
                .call("/topics/jobs/partitions/0/records?format=schema&offset=0", "");
        scheduler.runUntil("the reply", answer::isDone, 10_000, 10_000);

        JsonNode value = answer.join().body().at("/records/0/value");
        assertThat(value.path("data").asText()).as("%s", value)
                .isEqualTo(Character.toString(0xde00) + "😀" + Character.toString(0xd83d));
    }

    private static SubjectVersion version(String subject, int id, String schema, boolean isDeleted) {
        SchemaContent content = new SchemaContent(SchemaType.AVRO, schema, List.of(), null, null);
        return new SubjectVersion(new VersionKey(SubjectName.parse(subject), id), id, content.guid(), content,
                isDeleted, 0);
    }

    private String write(String value) {
        var registry = new SimulatedGateway.ModelRegistry(List.of(
                version("jobs-value", 1, "{\"type\":\"bytes\",\"logicalType\":\"decimal\",\"precision\":9}",
                        false),
                version("quotes-value", 2, "\"int\"", false), version("jobs-value", 3, "\"long\"", true)));
        var answer = new SimulatedGateway(loop, loop, scheduler.clock(), brokers, random, registry)
                .call("/v3/clusters/cluster/topics/jobs/records", "{\"value\":" + value + "}");
        scheduler.runUntil("the reply", answer::isDone, 10_000, 10_000);
        return answer.join().status() + " " + answer.join().body();
    }

    @Test
    void aWriteTakesOnlyAnIdOfItsSubject() {
        assertThat(write("{\"schema_id\":1,\"data\":12}")).startsWith("200");
        assertThat(write("{\"schema_id\":2,\"data\":12,\"subject\":\"quotes-value\"}")).startsWith("200");
        assertThat(write("{\"schema_id\":2,\"data\":12}")).startsWith("422").contains("'jobs-value'");
        assertThat(write("{\"schema_id\":3,\"data\":12}")).startsWith("422").contains("deleted");
    }

    @Test
    void aWriteRefusesADecimalWithTwoMeanings() {
        assertThat(write("{\"schema_id\":1,\"data\":\"09\"}")).startsWith("422").contains("JSON number");
    }
}
