package io.tidemark.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts that people run on their own machines must work on macOS too. */
class PortableScriptsTest {
    private static final Pattern PORTABLE = Pattern
            .compile("(scripts|deploy/app/src/main/(dist/bin|script))/[^.]*(\\.sh)?");

    @Test
    void scriptsNeedNeitherBash4NorGnuTools() throws IOException {
        List<SourceFile> scripts = SourceTree.files().stream()
                .filter(file -> PORTABLE.matcher(file.path()).matches()).toList();
        assertThat(scripts).hasSizeGreaterThan(15);
        assertThat(scripts.stream().flatMap(script -> new ShellPortability(script.text()).problems().stream()
                .map(problem -> script.path() + ": " + problem))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a | cut --fields 2", "a=\"$(find . \\( -name b \\) -printf '%h')\"",
        "TZ=UTC touch \\\n --date=now a", "sed -i s/a/b/ c", "sed -n '/a/{s/a//p}'", "if stat -c %s a; then",
        "a) timeout 5 b ;;", "a=$(nproc)", "mapfile -t a", "local -A a", "echo ${a,,}", "echo ${a[-1]}",
        "echo ${a:0:-1}", "a |& b", "wait -n", "exec {a}> b", "a=()\nb \"${a[@]}\""})
    void whatMacOsLacksIsFound(String script) {
        assertThat(new ShellPortability(script).problems()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"# a | cut --fields 2", "cut -c -64 | git log --oneline", "grep -q -- --a b",
        "sed -n '/a/{s/a//p;}'", "timeout=${a:-1}", "nproc 2> /dev/null || echo 1",
        "a=()\nb ${a[@]+\"${a[@]}\"}"})
    void portableCodePasses(String script) {
        assertThat(new ShellPortability(script).problems()).isEmpty();
    }

    @Test
    void macOsIsAskedForItsJava(@TempDir Path directory) throws Exception {
        Process bash = new ProcessBuilder("bash", "-euc", """
                mkdir -p stubs/bin 'a jdk/bin'
                touch stubs/bin/javac 'a jdk/bin/javac'
                echo 'JAVA_VERSION="99"' > 'a jdk/release'
                echo 'echo a jdk' > stubs/bin/java_home
                chmod +x */bin/*
                OSTYPE=darwin24 JAVA_HOME= PATH=$PWD/stubs/bin:$PATH
                source "$0/scripts/lib/java.sh"
                need_jdk
                echo "$JAVA_HOME"
                """, SourceTree.ROOT.toString()).directory(directory.toFile()).redirectErrorStream(true)
                .start();
        assertThat(bash.getInputStream()).hasContent("a jdk");
        assertThat(bash.waitFor()).isZero();
    }
}
