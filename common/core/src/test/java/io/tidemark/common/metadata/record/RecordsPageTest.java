package io.tidemark.common.metadata.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RecordsPageTest {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));
    private static final Path PAGE = ROOT.resolve("docs/internals/metadata-records.md");
    private static final Path PROTO = ROOT.resolve("common/core/src/main/protobuf/metadata.proto");

    @Test
    void thePageSaysWhatTheCommentsSay() throws IOException {
        String page = RecordsPage.render(Files.readString(PROTO));
        if (Boolean.getBoolean("regenerate"))
            Files.writeString(PAGE, page);
        assertThat(Files.readString(PAGE)).as("%s is out of date; regenerate it with: "
                + "mvn -pl common/core -am test -Dtest=RecordsPageTest -Dsurefire.failIfNoSpecifiedTests=false -Dregenerate=true",
                PAGE).isEqualTo(page);
    }

    @Test
    void everyMessageAndFieldIsOnThePageWithItsMeaning() throws IOException {
        String page = Files.readString(PAGE);
        for (Descriptor message : Metadata.getDescriptor().getMessageTypes()) {
            if (message.getName().equals("MetadataRecord"))
                continue;
            String section = sectionOf(page, message.getName());
            message.getFields().forEach(field -> assertThat(section).containsPattern(
                    "\\n- %d `%s` \\([\\w ]+\\): .{6,}\\n".formatted(field.getNumber(), field.getName())));
        }
    }

    @Test
    void everyFieldHasALevelWhichThePageShowsBesideItOrItsMessage() throws IOException {
        String page = Files.readString(PAGE);
        RecordsPage.parse(Files.readString(PROTO)).forEach((name, type) -> {
            if (!name.equals("MetadataRecord"))
                type.fields().forEach(field -> assertLevel(sectionOf(page, name), field));
        });
    }

    private static void assertLevel(String section, RecordsPage.Field field) {
        if (field.comment().contains("Never written."))
            return;
        assertThat(field.comment()).as(field.name()).containsPattern("Since [1-5]\\.");
        String start = "- %s `%s`".formatted(field.number(), field.name());
        String line = section.lines().filter(each -> each.startsWith(start)).findFirst().orElseThrow();
        String ofMessage = section.substring(0, section.indexOf("\n- "));
        assertThat(RecordsPage.levelIn(line + ofMessage)).as(line)
                .isEqualTo(RecordsPage.levelIn(field.comment()));
    }

    private static String sectionOf(String page, String name) {
        int start = page.indexOf("### " + name + "\n");
        assertThat(start).as("the heading of %s", name).isNotNegative();
        int end = page.indexOf("\n### ", start);
        return end < 0 ? page.substring(start) : page.substring(start, end);
    }
}
