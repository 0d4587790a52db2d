package io.tidemark.broker.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.LogConfig;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks batches in a class loader without the codecs' native libraries, as on a node whose {@code /tmp} is read-only. */
class MissingCodecTest {
    /** Has only types of the JDK in its interface, since the test's loader has other classes of the same names. */
    public static final class IsolatedCheck implements Function<ByteBuffer, String> {
        @Override
        public String apply(ByteBuffer batch) {
            return RecordChecks.check(batch, LogConfig.DEFAULT, 0).toString();
        }
    }

    private static final class WithoutLibraries extends URLClassLoader {
        WithoutLibraries(List<URL> path) {
            super(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        }

        @Override
        public @Nullable URL findResource(String name) {
            return name.matches(".*(snappyjava|zstd-jni).*\\.(so|dylib)") ? null : super.findResource(name);
        }
    }

    @Test
    void aZstdBatchIsRefused() throws Exception {
        assertThat(checkTwice("zstd"))
                .allSatisfy(result -> assertThat(result).contains("INVALID_RECORD", "(zstd)"));
    }

    @Test
    void aSnappyBatchIsReadInJava() throws Exception {
        assertThat(checkTwice("snappy")).allSatisfy(result -> assertThat(result).startsWith("Valid"));
    }

    /** A library fails differently when it is first loaded and afterwards. */
    @SuppressWarnings("unchecked") // It is an IsolatedCheck.
    private static List<String> checkTwice(String codec) throws Exception {
        ByteBuffer batch = MemoryRecords
                .withRecords(Compression.of(codec).build(), new SimpleRecord(0, new byte[10])).buffer();
        List<URL> path = new ArrayList<>();
        for (String each : System.getProperty("java.class.path").split(File.pathSeparator))
            path.add(Path.of(each).toUri().toURL());

        try (URLClassLoader loader = new WithoutLibraries(path)) {
            var check = (Function<ByteBuffer, String>) loader.loadClass(IsolatedCheck.class.getName())
                    .getConstructor().newInstance();
            return List.of(check.apply(batch.duplicate()), check.apply(batch.duplicate()));
        }
    }
}
