package io.tidemark.controller.raft;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.system.OsDisk;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/** The machine's disk, whose fsyncs are counted and can be slowed, and whose writes can be frozen. */
final class ImpairedVolume {
    private static final Set<String> SYNCS = Set.of("force", "syncDirectory");
    private static final Set<String> WRITES = Set.of("append", "truncate", "rename", "delete");

    final Disk disk = impaired(Disk.class, OsDisk.INSTANCE);
    final AtomicInteger syncs = new AtomicInteger();
    private volatile IntSupplier syncMs = () -> 0;
    private volatile CountDownLatch thawed = new CountDownLatch(0);

    void slowDown(IntSupplier nextSyncMs) {
        syncMs = nextSyncMs;
    }

    void freeze() {
        thawed = new CountDownLatch(1);
    }

    void heal() {
        syncMs = () -> 0;
        thawed.countDown();
    }

    private <T> T impaired(Class<T> type, T target) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (_, method, arguments) -> {
                    delay(method);
                    try {
                        Object result = method.invoke(target, arguments);
                        return result instanceof DiskFile file && target instanceof Disk
                                ? impaired(DiskFile.class, file) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                }));
    }

    private void delay(Method method) throws InterruptedException {
        boolean isSync = SYNCS.contains(method.getName());
        if (isSync || WRITES.contains(method.getName()))
            thawed.await();
        if (isSync) {
            syncs.incrementAndGet();
            new CountDownLatch(1).await(syncMs.getAsInt(), TimeUnit.MILLISECONDS);
        }
    }
}
