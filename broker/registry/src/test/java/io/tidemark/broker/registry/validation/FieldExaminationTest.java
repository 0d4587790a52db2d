package io.tidemark.broker.registry.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.common.config.key.SubjectStrategy;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.common.schema.parse.SchemaParser;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FieldExaminationTest {
    @Test
    void onlyTheLastSchemaIsKeptBesideTheCache() {
        List<String> parsed = new ArrayList<>();
        ParsedSchemas uncached = new ParsedSchemas(source -> {
            parsed.add(source.text());
            return SchemaParser.parse(source);
        }, 0);
        RegistryImage image = RegistryImage.EMPTY.after(version(1, "{}")).after(version(2, "true"));
        FieldExamination values = new FieldExamination(
                new SubjectRule("t", RecordSide.VALUE, SubjectStrategy.TOPIC_NAME,
                        SubjectName.DEFAULT_CONTEXT),
                true, image, uncached, new RecordNames());

        for (byte id : new byte[] {1, 1, 2, 1}) {
            ByteBuffer value = ByteBuffer.wrap(new byte[] {0, 0, 0, 0, id, '7'});
            assertThat(values.examine(new SerializedField(value, value.limit(), null))).isEmpty();
        }

        assertThat(parsed).containsExactly("{}", "true", "{}");
    }

    private static RegistryRecord version(int id, String text) {
        return new RegistryRecord.PutVersion(
                new SubjectVersion(new VersionKey(SubjectName.parse("t-value"), id),
                        id, new UUID(id, id), new SchemaContent(SchemaType.JSON, text, List.of(), null, null),
                        false, 0));
    }
}
