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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(strings = {"snappy", "zstd"})
    @SuppressWarnings("unchecked") // It is an IsolatedCheck.
    void theBatchIsRefused(String codec) throws Exception {
        ByteBuffer batch = MemoryRecords
                .withRecords(Compression.of(codec).build(), new SimpleRecord(0, new byte[10])).buffer();
        List<URL> path = new ArrayList<>();
        for (String each : System.getProperty("java.class.path").split(File.pathSeparator))
            path.add(Path.of(each).toUri().toURL());

        try (URLClassLoader loader = new WithoutLibraries(path)) {
            var check = (Function<ByteBuffer, String>) loader.loadClass(IsolatedCheck.class.getName())
                    .getConstructor().newInstance();
            // A library fails differently when it is first loaded and afterwards.
            for (int i = 0; i < 2; i++)
                assertThat(check.apply(batch.duplicate())).contains("INVALID_RECORD", "(" + codec + ")");
        }
    }
}
