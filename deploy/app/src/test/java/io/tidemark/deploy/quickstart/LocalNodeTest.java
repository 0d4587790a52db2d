package io.tidemark.deploy.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the supervision of a node's process with a process that only sleeps. */
class LocalNodeTest {
    private static final int ROUNDS = 50;
    private static final int SPINS_MORE_EACH_ROUND = 1_000;

    @TempDir
    Path temporary;

    private Path launcher;

    @BeforeEach
    void writeLauncher() throws IOException {
        launcher = Files.writeString(temporary.resolve("launcher"), "#!/bin/sh\nexec tail -f \"$2\"\n");
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    }

    @AfterEach
    void killWhatIsLeft() {
        processes().forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void whatWasKilledForGoodIsNotStarted() throws Exception {
        LocalNode node = node(1);
        node.killForGood();
        assertThatThrownBy(node::start).isInstanceOf(CommandException.class);
        assertThat(processes()).isEmpty();
    }

    /** The killing process may end right afterwards, so a process that is still starting must be killed as well. */
    @Test
    void whatIsBeingStartedWhenItIsKilledForGoodIsGoneToo() throws Exception {
        try (ExecutorService starter = Executors.newSingleThreadExecutor()) {
            for (int round = 0; round < ROUNDS; round++) {
                LocalNode node = node(round);
                CountDownLatch begins = new CountDownLatch(1);
                Future<Boolean> start = starter.submit(() -> startsInTime(node, begins));
                begins.await();
                for (int spin = 0; spin < round * SPINS_MORE_EACH_ROUND; spin++)
                    Thread.onSpinWait();
                node.killForGood();
                node.awaitEnd();
                assertThat(processes()).as("round %d", round).isEmpty();
                start.get();
            }
        }
    }

    private static boolean startsInTime(LocalNode node, CountDownLatch begins) throws IOException {
        begins.countDown();
        try {
            node.start();
            return true;
        } catch (CommandException e) {
            return false;
        }
    }

    private LocalNode node(int id) throws IOException {
        LocalNode node = new LocalNode(id, 1, temporary.resolve("node-" + id), launcher);
        node.configure(2, "1@127.0.0.1:2");
        return node;
    }

    private List<ProcessHandle> processes() {
        return ProcessHandle.current().children()
                .filter(each -> each.info().commandLine().orElse("").contains(temporary.toString()))
                .toList();
    }
}
