package io.tidemark.sim;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * A task that can leave its thread in the middle of a call, and continues there when it is run again. It uses the
 * continuations under the JDK's virtual threads, since those threads themselves accept no scheduler of ours. The JVM
 * needs {@code --add-opens java.base/jdk.internal.vm=ALL-UNNAMED}.
 */
final class SuspendableTask implements Runnable {
    private static final Object SCOPE;
    private static final MethodHandle CREATE;
    private static final MethodHandle RUN;
    private static final MethodHandle YIELD;

    static {
        try {
            Class<?> type = Class.forName("jdk.internal.vm.Continuation");
            Class<?> scope = Class.forName("jdk.internal.vm.ContinuationScope");
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            SCOPE = scope.getConstructor(String.class).newInstance("simulation");
            CREATE = lookup.findConstructor(type, MethodType.methodType(void.class, scope, Runnable.class));
            RUN = lookup.findVirtual(type, "run", MethodType.methodType(void.class));
            YIELD = lookup.findStatic(type, "yield", MethodType.methodType(boolean.class, scope));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Blocking tasks need --add-opens java.base/jdk.internal.vm=ALL-UNNAMED",
                    e);
        }
    }

    private final Object continuation;
    private boolean isSuspended;

    SuspendableTask(Runnable task) {
        try {
            continuation = CREATE.invoke(SCOPE, task);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Runs the task until it ends or calls {@link #suspend}. */
    @Override
    public void run() {
        isSuspended = false;
        try {
            RUN.invoke(continuation);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Returns when the task is run again. Only the task itself may call this. */
    void suspend() {
        isSuspended = true;
        try {
            YIELD.invoke(SCOPE);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    boolean isSuspended() {
        return isSuspended;
    }

    private static RuntimeException unchecked(Throwable thrown) {
        if (thrown instanceof Error error)
            throw error;
        return thrown instanceof RuntimeException runtime ? runtime : new IllegalStateException(thrown);
    }
}
