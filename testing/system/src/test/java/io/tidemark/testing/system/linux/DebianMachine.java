package io.tidemark.testing.system.linux;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A virtual machine of {@code testing/linux/machine}, which runs scripts as root. */
final class DebianMachine {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));
    private static final int MAX_MINUTES = 60;

    private final Path errors;
    private final Process qemu;

    /** Boots a machine that has the folder {@code files} of a directory in {@code /mnt}. */
    DebianMachine(Path directory) throws IOException {
        errors = directory.resolve("machine.log");
        qemu = new ProcessBuilder(ROOT.resolve("testing/linux/machine").toString(),
                ROOT.resolve("deploy/target/linux").toString(), directory.toString())
                .redirectError(errors.toFile()).start();
        CompletableFuture.delayedExecutor(MAX_MINUTES, TimeUnit.MINUTES).execute(qemu::destroy);
        assertThat(readLine()).isEqualTo("ready");
    }

    /** Runs a script that must succeed, and returns its output. */
    String shell(String script) throws IOException {
        Writer input = qemu.outputWriter(UTF_8);
        input.write(Base64.getEncoder().encodeToString(script.getBytes(UTF_8)) + "\n");
        input.flush();
        String[] answer = readLine().split(" ", 2);
        String output = new String(Base64.getDecoder().decode(answer[1]), UTF_8).strip();
        System.out.printf("# %s%n%s%n", script, output);
        assertThat(answer[0]).as("the exit code of %s%n%s", script, output).isEqualTo("0");
        return output;
    }

    private String readLine() throws IOException {
        String line = qemu.inputReader(UTF_8).readLine();
        if (line == null)
            throw new IOException("The machine has ended: " + Files.readString(errors));
        return line;
    }

    void powerOff() throws InterruptedException {
        qemu.destroy();
        qemu.waitFor();
    }
}
