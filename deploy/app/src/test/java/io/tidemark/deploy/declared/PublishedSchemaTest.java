package io.tidemark.deploy.declared;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.declared.StateReader;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.quota.QuotaKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** Keeps the JSON Schema, the reader of the files and the manual's examples in agreement. */
class PublishedSchemaTest {
    private static final Path DOCS = Path.of(System.getProperty("tidemark.root", "../.."), "docs");
    private static final Pattern EXAMPLE = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path folder;

    private static JsonNode published() throws IOException {
        return JSON.readTree(DOCS.resolve("reference/declared-state.schema.json").toFile());
    }

    static List<String> schemaErrors(String yaml) throws IOException {
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(published());
        JsonNode document = JSON.valueToTree(new Yaml().load(yaml));
        return schema.validate(document).stream().map(Object::toString).toList();
    }

    private List<String> readerErrors(String yaml) throws IOException {
        Files.writeString(folder.resolve("order.proto"), "syntax = \"proto3\";");
        List<String> errors = new ArrayList<>();
        try {
            StateReader.read(List.of(Files.writeString(folder.resolve("a.yaml"), yaml)), false, errors::add);
        } catch (CommandException e) {
            errors.add(String.valueOf(e.getMessage()));
        }
        return errors;
    }

    @Test
    void bothAcceptTheExamplesOfTheManual() throws IOException {
        List<String> examples = EXAMPLE
                .matcher(Files.readString(DOCS.resolve("operations/declared-state.md")))
                .results().map(each -> each.group(1)).toList();

        assertThat(examples).isNotEmpty().allSatisfy(each -> {
            assertThat(schemaErrors(each)).isEmpty();
            assertThat(readerErrors(each)).isEmpty();
        });
    }

    /** The reader's error for an unknown key or word lists those that it knows. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /properties                                  | z: 1
            /$defs/scope/properties                      | scope: {z: 1}
            /$defs/topic/properties                      | topics: [z: 1]
            /$defs/user/properties                       | users: [z: 1]
            /$defs/acl/properties                        | acls: [z: 1]
            /$defs/quota/properties                      | quotas: [z: 1]
            /$defs/group/properties                      | groups: [z: 1]
            /$defs/subject/properties                    | schemas: [z: 1]
            /$defs/version/properties                    | schemas: [{subject: s, earlier: [z: 1]}]
            /$defs/mechanism/enum                        | users: [{name: a, mechanisms: z}]
            /$defs/operation/enum                        | acls: [{user: a, topic: t, operation: z}]
            /$defs/subject/properties/compatibility/enum | schemas: [{subject: s, file: order.proto, compatibility: z}]
            """)
    void bothKnowTheSameKeysAndWords(String pointer, String unknown) throws IOException {
        JsonNode listed = published().requiredAt(pointer);
        String known = readerErrors(unknown).getFirst().replaceFirst(".*(the keys are|must be one of) ", "");

        assertThat(listed.isArray() ? listed.valueStream().map(JsonNode::asText) : keys(listed))
                .containsExactlyInAnyOrder(known.split(", ", -1));
        assertThat(schemaErrors(unknown)).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"topics: [{partitions: 1}]", "topics: [{name: a b}]",
        "topics: [{name: a, replicas: 0}]",
        "topics: [{name: a, config: {k: {l: 1}}}]", "topics:", "scope: {topics: a*b}",
        "users: [{name: a, passwordFile: f, passwordEnv: V}]", "acls: [{topic: t, operation: Read}]",
        "acls: [{user: a, operation: Read}]", "acls: [{user: a, topic: t}]", "quotas: [{limits: {}}]",
        "acls: [{user: [], topic: t, operation: Read}]", "schemas: [{subject: s}]",
        "schemas: [{subject: s, file: order.proto, schema: x}]"})
    void bothRefuseTheSameMistakes(String yaml) throws IOException {
        assertThat(schemaErrors(yaml)).isNotEmpty();
        assertThat(readerErrors(yaml)).first().asString().contains("a.yaml:1: ");
    }

    @Test
    void itCompletesEverySettingAndQuota() throws IOException {
        assertThat(keys(published().requiredAt("/$defs/topic/properties/config/properties")))
                .containsExactlyInAnyOrderElementsOf(settings(DynamicConfigKeys.TOPIC));
        assertThat(keys(published().requiredAt("/$defs/group/properties/config/properties")))
                .containsExactlyInAnyOrderElementsOf(settings(DynamicConfigKeys.GROUP));
        assertThat(keys(published().requiredAt("/$defs/quota/properties/limits/properties")))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(QuotaKind.values()).map(QuotaKind::key).toList());
    }

    private static Stream<String> keys(JsonNode object) {
        return object.propertyStream().map(Map.Entry::getKey);
    }

    private static List<String> settings(DynamicConfigKeys keys) {
        return keys.all().stream().filter(each -> !each.isInternal()).map(ConfigKey::name).toList();
    }
}
