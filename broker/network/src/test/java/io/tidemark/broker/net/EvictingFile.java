package io.tidemark.broker.net;

import io.tidemark.common.port.DiskFile;
import io.tidemark.common.system.SystemClock;
import io.tidemark.replication.pages.CachedPages;
import io.tidemark.replication.pages.ReadThreads;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.sim.FailingFaultHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A real file that claims to have cached only what was loaded last. Even that is evicted when somebody asks about its rest,
 * as after a partial write to a socket. It fails a read of anything else on a shard.
 */
final class EvictingFile {
    private final LogRegion real;
    private final AtomicInteger loads = new AtomicInteger();
    private volatile boolean isCached;
    private volatile long loadedFrom;
    private volatile long askedMs = Long.MAX_VALUE;

    EvictingFile(LogRegion real) {
        this.real = real;
    }

    /** Returns the same region of this file; called once. */
    LogRegion region() {
        DiskFile file = (DiskFile) Proxy.newProxyInstance(DiskFile.class.getClassLoader(),
                new Class<?>[] {DiskFile.class}, (_, method, arguments) -> call(method, arguments));
        CachedPages pages = new CachedPages(file, SystemClock.INSTANCE,
                ReadThreads.named("read", new FailingFaultHandler()));
        return new LogRegion(new SharedFile(file, pages), real.position(), real.bytes(), real.endOffset());
    }

    /** Makes it cached at first, without a load. */
    void warmUp() {
        isCached = true;
    }

    int loads() {
        return loads.get();
    }

    boolean wasLastAskedBefore(long ms) {
        return askedMs < SystemClock.INSTANCE.monotonicMs() - ms;
    }

    private @Nullable Object call(Method method, Object[] arguments) throws ReflectiveOperationException {
        boolean isLoader = Thread.currentThread().getName().startsWith("read-");
        if (method.getName().equals("close")) {
            real.release();
            return null;
        }
        if (method.getName().equals("cachedBytes"))
            return isCached((long) arguments[0], isLoader) ? arguments[1] : 0L;
        if (method.getName().equals("read") && !isLoader && !isCached)
            throw new AssertionError("a cold read on " + Thread.currentThread());
        return method.invoke(real.openFile(), arguments);
    }

    private boolean isCached(long position, boolean isLoader) {
        askedMs = SystemClock.INSTANCE.monotonicMs();
        if (isLoader) {
            loads.incrementAndGet();
            loadedFrom = position;
        }
        isCached = isLoader || (isCached && position == loadedFrom);
        return isCached;
    }
}
