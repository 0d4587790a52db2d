package io.tidemark.deploy.container;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The file systems of a container, and whether they outlast it. */
record Mounts(Map<Path, Mount> byMountPoint) {
    /** @param source the path of the mounted folder within its file system */
    record Mount(String source, boolean isKept) {}

    /** An anonymous volume has a random name, so the next container gets another one. An emptyDir ends with its pod. */
    private static final Pattern TEMPORARY_SOURCE = Pattern
            .compile("/volumes/[0-9a-f]{64}(/_data)?$|/kubernetes\\.io~empty-dir/");
    private static final int SOURCE_FIELD = 3;
    private static final int MOUNT_POINT_FIELD = 4;

    static Mounts read() throws IOException {
        return parse(new String(Files.readAllBytes(Path.of("/proc/self/mountinfo")), StandardCharsets.UTF_8));
    }

    /** Parses the format of Linux's {@code mountinfo}. */
    static Mounts parse(String text) {
        Map<Path, Mount> mounts = new HashMap<>();
        text.lines().forEach(line -> {
            String[] fields = line.split(" ", -1);
            String mountPoint = fields[MOUNT_POINT_FIELD].replace("\\040", " ");
            mounts.put(Path.of(mountPoint),
                    new Mount(fields[SOURCE_FIELD], !mountPoint.equals("/") && !line.contains(" - tmpfs ")
                            && !TEMPORARY_SOURCE.matcher(fields[SOURCE_FIELD]).find()));
        });
        return new Mounts(mounts);
    }

    /** Whether the next container finds what this one writes to a directory. */
    boolean keeps(Path directory) {
        return keptSourceOf(directory).isPresent();
    }

    /** Returns the source of the mount that a directory is on; nothing if that ends with the container. */
    Optional<String> keptSourceOf(Path directory) {
        for (Path each = directory.toAbsolutePath().normalize(); each != null; each = each.getParent()) {
            Mount mount = byMountPoint.get(each);
            if (mount != null)
                return mount.isKept ? Optional.of(mount.source) : Optional.empty();
        }
        return Optional.empty();
    }

    Stream<Path> mountPoints() {
        return byMountPoint.keySet().stream().sorted();
    }

    boolean isMountPoint(Path directory) {
        return byMountPoint.containsKey(directory);
    }
}
