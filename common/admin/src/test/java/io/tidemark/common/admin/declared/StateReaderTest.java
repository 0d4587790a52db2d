package io.tidemark.common.admin.declared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredSetting;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredTopic;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StateReaderTest {
    @TempDir
    Path folder;

    private final List<String> errors = new ArrayList<>();

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return Files.writeString(file, text);
    }

    private DeclaredState read(boolean skipsBadEntries) throws CommandException {
        return StateReader.read(List.of(folder), skipsBadEntries,
                each -> errors.add(each.replace(folder + "/", "")));
    }

    private DeclaredState read(String text) throws Exception {
        write("a.yaml", text);
        return read(false);
    }

    private static Stream<String> topics(DeclaredState state) {
        return state.topics().stream().map(DeclaredTopic::name);
    }

    @Test
    void scalarsAreReadAsTheyAreWritten() throws Exception {
        DeclaredState state = read("""
                topics:
                  - {name: no, partitions: 010, config: {a: on, b: 1e3, c: 010, d: 1:30, e: '', f: [x, y]}}
                  - name: 1e3
                  - name: 2026-01-31
                  - name: 'null'
                """);

        assertThat(topics(state)).containsExactly("no", "1e3", "2026-01-31", "null");
        assertThat(state.topics().getFirst().partitions()).contains(10);
        assertThat(state.topics().getFirst().config().values()).map(DeclaredSetting::value)
                .containsExactly("on", "1e3", "010", "1:30", "", "x,y");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileOfWindowsWithSeveralDocumentsKeepsItsLines(String encoding) throws Exception {
        Files.writeString(folder.resolve("a.YML"),
                "\uFEFF---\r\n# nothing\r\n---\r\ntopics:\r\n- name: a\r\n---\r\ntopics:\r\n- name: b\r\n",
                Charset.forName(encoding));

        assertThat(read(false).topics()).map(each -> each.name() + each.at().line()).containsExactly("a5",
                "b8");
    }

    @Test
    void aCharacterOfTwoCodeUnitsMayLieAnywhere() throws Exception {
        for (String start : List.of("", "x")) {
            String name = start + "😀".repeat(2_000);
            assertThat(read("groups: [{name: " + name + "}]").groups().getFirst().name()).isEqualTo(name);
        }
    }

    @Test
    void ownKeysOverrideMergedOnesAndAnAnchorMayBeUsedOften() throws Exception {
        DeclaredState state = read("x-a: &a {k: 1, l: 1}\nx-b: &b {<<: *a, l: 2, m: 2}\ntopics:\n"
                + IntStream.range(0, 200)
                        .mapToObj("- {name: t%d, config: {<<: [*b, {k: 9}], m: 3}}\n"::formatted)
                        .collect(Collectors.joining()));

        assertThat(state.topics().getLast().config().entrySet())
                .map(each -> each.getKey() + each.getValue().value())
                .containsExactlyInAnyOrder("k1", "l2", "m3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            topics:\\n\\t- name: a                             | 2 | indent with spaces
            topics:\\n- name: a\\n  name: b                    | 3 | 'name' is already in line 2
            topics: []\\ntopics: []                            | 2 | 'topics' is already in line 1
            topics:\\n- name: a\\n  partitons: 3               | 3 | did you mean 'partitions'?
            topics:\\n- name: a\\n  partitions: 1e3            | 3 | must be a whole number
            topics:\\n- name: a\\n  replicas: 0                | 3 | must be a whole number
            topics:\\n- name: a b                              | 2 | at most 249 letters
            topics:\\n- partitions: 1                          | 2 | lacks 'name'
            topics:\\n- name: null                             | 2 | has no value
            topics:\\n- name: a\\n  config:\\n    k:           | 4 | 'k' has no value
            topics:\\n- a                                      | 2 | must be a mapping
            topics:                                            | 1 | an empty one is written []
            topics:\\n- name: "a\\n                            | 3 | begins in line 2
            topics:\\n- name: a\\7                             | 2 | U+0007
            topics:\\n- name: !vault a                         | 2 | has a tag
            topics:\\n- &a {name: a, <<: *a}                   | 2 | merges itself
            topics: []\\n=======\\nusers: []                   | 3 | not valid YAML
            scope:\\n  topics: *                               | 2 | put a text with it in quotes
            scope:\\n  topics: a*b                             | 2 | neither a name nor a prefix
            - name: a                                          | 1 | must be a mapping
            acls:\\n- {user: a, topic: t, deny: no}            | 2 | must be one of true, false
            acls:\\n- {user: a, topic: t}                      | 2 | has no operation
            acls:\\n- {user: a, operation: Read}               | 2 | lacks a resource
            acls:\\n- {user: a, group: g, operation: Write}    | 2 | not a valid operation
            acls:\\n- {user: a, topic: t*, consumer: true}     | 2 | matches no topic
            acls:\\n- {user: user:a, topic: t, consumer: true} | 2 | matches no client
            quotas:\\n- {limits: {}}                           | 2 | whom it is for
            quotas:\\n- {user: '*'}                            | 2 | no wildcard
            quotas:\\n- user: a\\n- user: User:a               | 3 | already declared in a.yaml:2
            quotas:\\n- {ip: a, limits: {producer_byte_rate: x}} | 2 | not a size
            schemas:\\n- subject: s\\n  file: gone.avsc        | 3 | no such file
            schemas:\\n- {subject: s, schema: '{}'}            | 2 | lacks 'type'
            """)
    void anErrorNamesItsFileAndLine(String text, int line, String message) {
        assertThatThrownBy(() -> read(text.translateEscapes())).hasMessage("The files have 1 error");
        assertThat(errors.getFirst()).startsWith("a.yaml:" + line + ": ").contains(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"password: hunter2", "password:hunter2", "passwordEnv: *hunter2",
        "passwordEnv: !hunter2 a", "passwordEnv: \"hunter2", "mechanisms: hunter2"})
    void noErrorRepeatsAPasswordThatWasWrittenIntoAFile(String entry) {
        assertThatThrownBy(() -> read("users:\n- {name: a, " + entry + "}"))
                .isInstanceOf(CommandException.class);
        assertThat(errors).singleElement().asString().doesNotContain("hunter2");
    }

    @Test
    void allErrorsAreReportedAndADuplicateNamesBothPlaces() throws Exception {
        write("a.yaml", "topics:\n- name: t\n- {}");
        write("b/c.yml", "\ntopics: [{name: t}]");

        assertThatThrownBy(() -> read(false)).hasMessage("The files have 2 errors");
        assertThat(errors).last().isEqualTo("b/c.yml:2: the topic 't' is already declared in a.yaml:2");
    }

    @Test
    void onlyBadEntriesCanBeSkipped() throws Exception {
        write("a.yaml", "topics: [{}, {name: t}]");
        assertThat(topics(read(true))).containsExactly("t");

        write("b.yaml", "clutser: other");
        assertThatThrownBy(() -> read(true)).hasMessage("The files have 2 errors");
    }

    @Test
    void anInputWithoutDeclarationsIsRefusedUnlessItSaysSo() throws Exception {
        assertThatThrownBy(() -> read(false)).hasMessageContaining("no .yaml or .yml file");
        assertThatThrownBy(() -> read("cluster: c\nscope: {topics: '*'}"))
                .hasMessageContaining("declare nothing");
        assertThat(read("topics: []").topics()).isEmpty();

        write("truncated.yaml", "");
        assertThatThrownBy(() -> read(false)).isInstanceOf(CommandException.class);
        assertThat(errors).singleElement().asString().startsWith("truncated.yaml:1: the file is empty");
    }

    @Test
    void aMountedConfigMapIsReadOnceAndBackupsOfEditorsAreNot() throws Exception {
        write("..2027_01_09/a.yaml", "topics: [{name: t}]");
        Files.createSymbolicLink(folder.resolve("..data"), Path.of("..2027_01_09"));
        Files.createSymbolicLink(folder.resolve("a.yaml"), Path.of("..data/a.yaml"));
        Files.createSymbolicLink(folder.resolve("same.yaml"), Path.of("a.yaml"));
        Files.createSymbolicLink(folder.resolve(".#a.yaml"), Path.of("ann@host.42"));
        for (String backup : List.of("a.yaml~", "#a.yaml#", ".a.yaml.swp", "a.yaml.orig", "._a.yaml",
                ".git/b.yml"))
            write(backup, "topics: [{name: t}]");

        assertThat(topics(read(false))).containsExactly("t");
    }

    @Test
    void aBrokenLinkOrALoopIsAnErrorSinceItMayHideDeclarations() throws Exception {
        write("a.yaml", "topics: []");
        Path link = Files.createSymbolicLink(folder.resolve("team"), Path.of("gone"));
        assertThatThrownBy(() -> read(false)).hasMessageContaining("team is missing");

        Files.delete(link);
        Files.createSymbolicLink(link, folder);
        assertThatThrownBy(() -> read(false)).hasMessageContaining("a folder that contains it");
    }

    @Test
    void anAclOrAQuotaBelongsToItsUserAndDefaultsOnlyToTheStar() throws Exception {
        DeclaredState state = read("""
                scope: {users: [a-*, b], topics: '*', clients: c*}
                acls: [{user: [a-1, b, b2, '*'], topic: t, operation: Read}]
                quotas: [{user: a-1, client: x}, {user: z, client: c}, {client: c}, {userDefaults: true}]
                """);

        assertThat(state.acls().keySet()).map(state.scope()::contains).containsExactly(true, true, false,
                false);
        assertThat(state.quotas()).map(each -> state.scope().contains(each.entity())).containsExactly(true,
                false,
                true, false);
        assertThat(state.quotas()).allMatch(each -> DeclaredScope.everything().contains(each.entity()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "010", "1e3", "null", "~", "*x", "a: b", "#x", "<<", "- a", "'", "a\\nb",
        "\\u001b[2J", "\\u0085x", "😀", "99999999999999999999"})
    void whatIsWrittenIsReadBack(String escaped) throws Exception {
        String quoted = '"' + escaped + '"';
        DeclaredState state = read(
                """
                        cluster: %1$s
                        users: [{name: %1$s, mechanisms: SCRAM-SHA-256}]
                        acls: [{user: %1$s, group: %1$s, operation: [Read, Describe]},
                               {principal: 'Team:x', cluster: true, operation: All, deny: true, host: '::1'}]
                        quotas: [{userDefaults: true, client: %1$s, limits: {k: 1e18, l: 0.125}}]
                        groups: [{name: %1$s, config: {k: %1$s}}]
                        schemas: [{subject: %1$s, type: json, schema: '{}', references: {%1$s: %1$s}, metadata: '{"a":1}'}]
                        """
                        .formatted(quoted).replace("{\"<<\":", "{r:"));
        String text = written(state);

        DeclaredState again = read(text);

        assertThat(text).doesNotContain("\u001b");
        assertThat(written(again)).isEqualTo(text);
        assertThat(again.acls().keySet()).isEqualTo(state.acls().keySet());
        assertThat(again.quotas().getFirst().limits()).containsExactly(Map.entry("k", 1e18),
                Map.entry("l", 0.125));
        assertThat(again.groups().getFirst().name()).isEqualTo(state.groups().getFirst().name());
        assertThat(again.groups().getFirst().config().values()).map(DeclaredSetting::value)
                .containsExactly(state.groups().getFirst().name());
    }

    private static String written(DeclaredState state) {
        StringWriter out = new StringWriter();
        StateWriter.write(state, EnumSet.allOf(Section.class), out);
        return out.toString();
    }
}
