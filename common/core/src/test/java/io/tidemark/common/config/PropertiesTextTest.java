package io.tidemark.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.system.OsDisk;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a {@code server.properties} in various encodings, and with common mistakes. */
class PropertiesTextTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileIsTheSameInEachEncodingThatItTells(String encoding) throws Exception {
        for (String mark : encoding.equals("UTF-8") ? List.of("\uFEFF", "") : List.of("\uFEFF")) {
            NodeConfig config = load(mark + "node.id=7\r\nlog.dirs=/data/Gezeiten-Ä\r\n",
                    Charset.forName(encoding))
                    .config();
            assertThat(config.nodeId()).isEqualTo(7);
            assertThat(config.logDirs()).containsExactly(Path.of("/data/Gezeiten-Ä"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16WithoutAMarkIsRefused(String encoding) throws Exception {
        assertThat(problems("node.id=7\r\n", Charset.forName(encoding))).containsExactly(
                "The file has zero bytes, as UTF-16 without a byte-order mark does; save it as UTF-8.");
    }

    @Test
    void aCommentMayBeInAnyEncodingAndAValueMayNot() throws Exception {
        String text = "# Größe der Platte\nlog.dirs=/data/tide\n";
        assertThat(load(text, StandardCharsets.ISO_8859_1).config().logDirs())
                .containsExactly(Path.of("/data/tide"));
        assertThat(problems(text + "broker.rack=Süd", StandardCharsets.ISO_8859_1))
                .containsExactly(
                        "broker.rack contains invalid UTF-8: save the file in that encoding.");
    }

    @Test
    void blanksThatWereCopiedFromAPageAreBlanks() throws Exception {
        ConfigLoader.Loaded loaded = load("""
                \u00A0# a comment
                \u00A0
                node.id\u00A0=\u00A07
                log.dirs =\u200B /data/a,\u00A0/data/b\u00A0
                \uFEFFnum.partitions : 3
                """, StandardCharsets.UTF_8);
        assertThat(loaded.warnings()).isEmpty();
        assertThat(loaded.config().nodeId()).isEqualTo(7);
        assertThat(loaded.config().logDirs()).containsExactly(Path.of("/data/a"), Path.of("/data/b"));
        assertThat(loaded.config().get(ReplicationKeys.NUM_PARTITIONS)).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', value = {
        "\"/data/tide\"      | log.dirs has quotes around its value, which would be part of it: write /data/tide without quotes.",
        "'/data/a','/data/b' | log.dirs has quotes around its value",
        "\"/data/a,/data/b\" | log.dirs has quotes around its value",
        "“/data/tide”        | log.dirs has quotes around its value",
        "/data/tide # big    | log.dirs has \"# big\" after its value: a comment needs a line of its own.",
        "# set me            | log.dirs has \"# set me\" after its value",
        "~/data              | log.dirs has \"~/data\", and only a shell expands the ~: write the full path.",
        "/data/a,~/b         | log.dirs has \"~/b\", and only a shell",
        "${DATA}/tide        | log.dirs has \"${DATA}\", and variables are not expanded in this file",
        "$HOME/tide          | log.dirs has \"$HOME\", and variables are not expanded",
        "%DATA%/tide         | log.dirs has \"%DATA%\", and variables are not expanded",
        "/data/a;/data/b     | log.dirs has \"/data/a;/data/b\", which would be one directory: write a comma",
        "/data/a:/data/b     | log.dirs has \"/data/a:/data/b\", which would be one directory: write a comma",
        "/data/a /data/b     | log.dirs has \"/data/a /data/b\", which would be one directory: write a comma",
        "/data/tide;         | log.dirs has \"/data/tide;\", which would be one directory",
        "[/data/a, /data/b]  | log.dirs has \"[/data/a\" in brackets",
        "/data/a\u00A0b      | log.dirs has \"/data/a\u00A0b\", which contains an invisible character"})
    void aDirectoryThatAShellOrAnotherFileWouldReadDifferentlyIsRefused(String value, String sentence)
            throws Exception {
        assertThat(problems("log.dirs=" + value, StandardCharsets.UTF_8)).first().asString()
                .startsWith(sentence);
        if (!value.contains(","))
            assertThat(problems("metadata.log.dir=" + value, StandardCharsets.UTF_8)).first().asString()
                    .startsWith(sentence.replace("log.dirs has", "metadata.log.dir has"));
        assertThat(directory).isDirectoryNotContaining(each -> !each.endsWith("server.properties"));
    }

    @Test
    void aLineThatABackslashJoinedWithTheNextOneIsRefused() throws Exception {
        assertThat(problems("log.dirs=/data/tide\\\nnum.partitions=3\n", StandardCharsets.UTF_8)).first()
                .asString()
                .startsWith("log.dirs has \"/data/tidenum.partitions=3\", which is two lines");
    }

    @Test
    void aDirectoryThatExistsIsMeantWhateverItsName() throws Exception {
        for (String name : List.of("\"quoted\"", "disk #2", "a;b", "~", "$x")) {
            Path existing = Files.createDirectory(directory.resolve(name));
            ConfigLoader.Loaded loaded = load("log.dirs=" + existing, StandardCharsets.UTF_8);
            assertThat(loaded.config().logDirs()).containsExactly(existing);
        }
        for (String name : List.of("joe's disk", "a=b", "v1.2", "x~", "100%", "c:d"))
            assertThat(load("log.dirs=/data/" + name, StandardCharsets.UTF_8).warnings()).isEmpty();
    }

    @Test
    void aValueThatCannotBeReadForItsCommentOrQuotesSaysSo() throws Exception {
        assertThat(problems("num.partitions=3 # each\nnode.id=\"1\"\nauto.create.topics.enable=${AUTO}",
                StandardCharsets.UTF_8)).containsExactlyInAnyOrder(
                        "num.partitions has \"# each\" after its value: a comment needs a line of its own.",
                        "node.id has quotes around its value, which would be part of it: write 1 without quotes.",
                        "auto.create.topics.enable has \"${AUTO}\", and variables are not expanded in this file:"
                                + " write the value itself.");
        assertThat(problems("listeners=\"PLAINTEXT://:9092,CONTROLLER://:9093\"", StandardCharsets.UTF_8))
                .contains("listeners has quotes around its value, which would be part of it: write"
                        + " PLAINTEXT://:9092,CONTROLLER://:9093 without quotes.");
    }

    @Test
    void textThatIsTakenAsItStandsIsWarnedOf() throws Exception {
        ConfigLoader.Loaded loaded = load("broker.rack=\"south\"\nssl.keystore.password=\"a # b\"",
                StandardCharsets.UTF_8);
        assertThat(loaded.config().get(ListenerKeys.BROKER_RACK)).contains("\"south\"");
        assertThat(loaded.warnings()).anyMatch(warning -> warning.startsWith("broker.rack has quotes"))
                .noneMatch(warning -> warning.contains("a # b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\\rtf1\\ansi log.dirs=/data}", "<html>log.dirs=/data</html>",
        "{\"node.id\": 1}"})
    void aDocumentOfAnotherKindIsRefused(String text) throws Exception {
        assertThat(problems(text, StandardCharsets.UTF_8)).singleElement().asString()
                .contains("is not a properties file", "save it as plain text");
    }

    private ConfigLoader.Loaded load(String text, Charset encoding) throws ConfigException, IOException {
        Path file = Files.write(directory.resolve("server.properties"), text.getBytes(encoding));
        return new ConfigLoader(OsDisk.INSTANCE, directory).load(file);
    }

    private List<String> problems(String text, Charset encoding) {
        return catchThrowableOfType(ConfigException.class, () -> load(text, encoding)).problems();
    }
}
