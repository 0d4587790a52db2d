package io.tidemark.testing.faults.machine;

import java.io.IOException;
import java.nio.file.Path;

/** The object store of tiered topics: a directory that all nodes see, as on NFS. */
public final class ObjectDirectory {
    /** The directory itself stays accessible: a node refuses to start without it. */
    private static final String CHANGE_MODE = "find \"$1\" -mindepth 1 -maxdepth 1 -type d -exec chmod \"$2\" {} +";

    private final Hosts hosts;
    private final Path directory;

    private ObjectDirectory(Hosts hosts, Path directory) {
        this.hosts = hosts;
        this.directory = directory;
    }

    static ObjectDirectory create(Hosts hosts) throws IOException {
        Path directory = hosts.shared().resolve("store");
        hosts.shell(1, "mkdir \"$1\"", directory);
        return new ObjectDirectory(hosts, directory);
    }

    /** The lines of a node's properties file that make it use the store. */
    String settings() {
        return """
                remote.log.storage.system.enable=true
                remote.log.storage.url=file://%s
                remote.log.manager.task.interval.ms=1000
                log.retention.check.interval.ms=2000
                """.formatted(directory.toUri().getRawPath());
    }

    /** Makes each upload, read, listing and deletion fail. Needs {@link Equipment#STORE_SWITCH}. */
    public void fail() throws IOException {
        hosts.shell(1, CHANGE_MODE, directory, "000");
    }

    public void repair() throws IOException {
        hosts.shell(1, CHANGE_MODE, directory, "755");
    }
}
